/** Builds the approval form (干部任免审批表) of an appointment from the file, the motion and the decision. */
import { exportApprovalForm } from '#modules/intranet/cadres'
import { readOfficeCase } from '#modules/core/cases'
import type * as contract from '#contract/intranet/appointments'
import { type Call, type Context, DomainError, type Services } from '#platform'
import { isChosen } from '#procedures'
import { textOf } from './staffing.ts'
import { selectedId } from './choices.ts'

export async function exportAppointmentForm(
  ctx: Context,
  services: Services,
  { node, params, query }: Call<typeof contract.getAppointmentForm>,
) {
  const {
    procedure,
    life: { answers },
  } = (await readOfficeCase(ctx, services, node, params.caseId)).whole
  if (procedure !== 'cadre-appointment') throw new DomainError('NOT_FOUND')
  const { position, leaves, grounds, outcome, decidedOn } = answers
  return exportApprovalForm(
    ctx,
    services,
    node,
    { cadreId: selectedId(answers, 'candidate'), purpose: 'APPOINTMENT', format: query.format },
    {
      toHold: [position].find(isChosen)?.name ?? '',
      toLeave: textOf(leaves),
      reason: textOf(grounds),
      ...(outcome === 'PASSED' && { approval: `${textOf(decidedOn)}会议讨论决定，同意。` }),
    },
  )
}
