/** Retires and converts areas through the API. */
import { type AreaChange, putAreaChange } from '#contract/directory/directory'
import type { Person } from '../harness/person.ts'
import { withApproval } from './approvals.ts'

/** The arguments of `putAreaChange`. */
export const areaChangeRequest = (topId: string, change: AreaChange) => ({
  params: { organisationId: topId },
  body: { change, documentNo: '县政发〔2024〕8号', decidedOn: '2024-06-03' },
})

/** Requests a change and approves it. Cases and grids follow after `catchUp`. @param approver holds `agree:post` and `agree:change` */
export async function changeArea(admin: Person, approver: Person, topId: string, change: AreaChange): Promise<void> {
  await withApproval(approver, () => admin.call(putAreaChange, areaChangeRequest(topId, change)))
}
