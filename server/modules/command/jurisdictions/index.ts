/** Jurisdictions 辖区: the area that a post oversees in the command centre, and its emergency mode. */
import * as contract from '#contract/command/jurisdictions'
import { done, handle, type Module, personHistory, areaSetting } from '#platform'
import { findJurisdiction } from './jurisdiction.ts'
import { confirmationTasks, confirmEmergency, endEmergency, getEmergency, requestEmergency } from './switchMode.ts'

export { findEmergencyMode } from './emergency.ts'
export { commandRoles } from './switchMode.ts'
export { dutyOfficeOf, findJurisdiction, getAreaTrail, getJurisdiction, isWithinArea, withinArea } from './jurisdiction.ts'

export const jurisdictions: Module = {
  name: 'jurisdictions',
  tables: [
    {
      table: 'jurisdictions.emergency',
      placement: 'local',
      open: 'names only the two officers; read by the areas below',
      references: { area_code: areaSetting },
    },
    {
      table: 'jurisdictions.emergency_request',
      placement: 'local',
      open: 'names only the requester; read by area',
      references: { account_id: personHistory, area_code: areaSetting },
    },
  ],
  handlers: () => [
    handle(contract.getJurisdiction, async (ctx) => ({ area: (await findJurisdiction(ctx)) ?? null })),
    handle(contract.getEmergency, getEmergency),
    handle(contract.requestEmergency, (ctx, { params, body }) => done(requestEmergency(ctx, params.emergencyId, body))),
    handle(contract.confirmEmergency, (ctx, { params }) => done(confirmEmergency(ctx, params.emergencyId))),
    handle(contract.endEmergency, (ctx, { params }) => done(endEmergency(ctx, params.emergencyId))),
  ],
  tasks: confirmationTasks,
}
