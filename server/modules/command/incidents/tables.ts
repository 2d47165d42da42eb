import { actionTargetKinds, incidentLevels } from '#contract/command/alarms'
import {
  assignmentStates,
  escalationSteps,
  incidentCategories,
  incidentSources,
  incidentStates,
  timelineKinds,
} from '#contract/command/incidents'
import { instructionStates } from '#contract/command/instructions'
import {
  type TableDefinition,
  nodeHandledBy,
  nodeHistory,
  nodeDerived,
  personHistory,
  postHolder,
  areaHistory,
  areaHandledBy,
  areaSetting,
} from '#platform'
import { assignedUnitReference, deskReference, instructedUnitReference, instructingUnitReference } from './closedUnits.ts'

export const tables: TableDefinition[] = [
  {
    table: 'incidents.incident',
    placement: 'local',
    open: 'codes and times only; read by walls and written for partners',
    values: { source: incidentSources, category: incidentCategories, level: incidentLevels, state: incidentStates },
    references: {
      desk_unit_id: deskReference,
      unit_ids: nodeHistory,
      lead_unit_id: nodeDerived,
      phone_report_unit_id: nodeHistory,
      earlier_desks: nodeHistory,
      area_code: areaHistory,
      command_area_code: areaHandledBy('an open incident blocks the retirement'),
    },
  },
  { table: 'incidents.description', placement: 'local', sealed: [{ column: 'contact_sealed' }] },
  {
    table: 'incidents.assignment',
    placement: 'local',
    values: { state: assignmentStates, escalation: escalationSteps },
    references: { unit_id: assignedUnitReference, paged_account_ids: personHistory },
  },
  { table: 'incidents.entry', placement: 'local', values: { kind: timelineKinds }, files: { held: ['file_ids'], record: 'incident_id' } },
  { table: 'incidents.alert', placement: 'local', open: 'ids only', values: { level: incidentLevels } },
  { table: 'incidents.recipient', placement: 'local', open: 'ids only', references: { unit_id: nodeHistory, account_id: postHolder } },
  {
    table: 'incidents.plan',
    placement: 'local',
    open: 'no persons',
    values: { category: incidentCategories },
    references: { tasks: nodeHandledBy('a closed unit is not dispatched'), area_code: areaSetting },
  },
  {
    table: 'incidents.instruction',
    placement: 'local',
    values: { target_kind: actionTargetKinds, state: instructionStates },
    references: {
      unit_id: instructedUnitReference,
      sender_unit_id: instructingUnitReference,
      target_id: nodeHistory,
      sender_account_id: personHistory,
    },
  },
]
