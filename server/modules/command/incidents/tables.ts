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
import { type TableDefinition, nodeHandledBy, nodeHistory } from '#platform'

const workingUnit = nodeHandledBy('closedUnits.ts passes open work on, and pages the units')

export const tables: TableDefinition[] = [
  {
    table: 'incidents.incident',
    placement: 'local',
    open: 'codes and times only; read by walls and written for partners',
    values: { source: incidentSources, category: incidentCategories, level: incidentLevels, state: incidentStates },
    references: {
      desk_unit_id: workingUnit,
      unit_ids: nodeHistory,
      lead_unit_id: workingUnit,
      phone_report_unit_id: nodeHistory,
      earlier_desks: nodeHistory,
    },
  },
  { table: 'incidents.description', placement: 'local', sealed: [{ column: 'contact_sealed' }] },
  {
    table: 'incidents.assignment',
    placement: 'local',
    values: { state: assignmentStates, escalation: escalationSteps },
    references: { unit_id: workingUnit },
  },
  { table: 'incidents.entry', placement: 'local', values: { kind: timelineKinds }, files: { held: ['file_ids'], record: 'incident_id' } },
  { table: 'incidents.alert', placement: 'local', open: 'ids only', values: { level: incidentLevels } },
  { table: 'incidents.recipient', placement: 'local', open: 'ids only', references: { unit_id: nodeHistory } },
  {
    table: 'incidents.plan',
    placement: 'local',
    open: 'no persons',
    values: { category: incidentCategories },
    references: { tasks: nodeHandledBy('a closed unit is not dispatched') },
  },
  {
    table: 'incidents.instruction',
    placement: 'local',
    values: { target_kind: actionTargetKinds, state: instructionStates },
    references: {
      unit_id: workingUnit,
      sender_unit_id: workingUnit,
      target_id: nodeHistory,
    },
  },
]
