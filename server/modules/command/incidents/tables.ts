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
import type { TableDefinition } from '#platform'

export const tables: TableDefinition[] = [
  {
    table: 'incidents.incident',
    placement: 'local',
    open: 'codes and times only; read by walls and written for partners',
    values: { source: incidentSources, category: incidentCategories, level: incidentLevels, state: incidentStates },
  },
  { table: 'incidents.description', placement: 'local', sealed: [{ column: 'contact_sealed' }] },
  { table: 'incidents.assignment', placement: 'local', values: { state: assignmentStates, escalation: escalationSteps } },
  { table: 'incidents.entry', placement: 'local', values: { kind: timelineKinds }, files: { held: ['file_ids'], record: 'incident_id' } },
  { table: 'incidents.alert', placement: 'local', open: 'ids only', values: { level: incidentLevels } },
  { table: 'incidents.recipient', placement: 'local', open: 'ids only' },
  { table: 'incidents.plan', placement: 'local', open: 'no persons', values: { category: incidentCategories } },
  { table: 'incidents.instruction', placement: 'local', values: { target_kind: actionTargetKinds, state: instructionStates } },
]
