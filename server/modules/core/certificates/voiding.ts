/** Voids a certificate with the step that gave it. If the case is granted later, it gets a new edition. */
import { certificateVoidingHook, hasCertificate, type VoidingPlan } from '#modules/core/cases'
import { sql } from '#platform'
import { getCaseState } from '#procedures'
import { dayOf } from '#rules'
import { isRefusedOrWithdrawn } from './certificate.ts'

/** The end of a case has revoked its certificate. A verifier may have seen that, so the holder needs a new edition. */
const undoesRevocation = ({ before, after, reopens }: VoidingPlan): boolean =>
  hasCertificate(after) && isRefusedOrWithdrawn(before.defined.states[getCaseState(before.life)]?.end) && reopens

const undoesGrant = ({ before, after }: VoidingPlan): boolean => hasCertificate(before) && !hasCertificate(after)

export const voidedCertificateHook = certificateVoidingHook.implement({
  async findObstacle(ctx, { before: { county, id } }) {
    const revoked = await ctx.find(sql`
      select from certificates.edition where county = ${county} and case_id = ${id} and state = 'TAKEN_BACK' and act_id is not null`)
    if (revoked === undefined) return undefined
    return {
      zh: '证照已撤销或注销，本件不再恢复办理，请重新申请。',
      en: 'The certificate is revoked, so the case cannot go on. Apply again.',
    }
  },
  describe(plan) {
    if (undoesGrant(plan)) return [{ zh: '已下载的证照扫码查验时显示已撤销。', en: 'Verifiers see the downloaded certificate as revoked.' }]
    return undoesRevocation(plan)
      ? [{ zh: '证照恢复有效，须重新下载。', en: 'The certificate is valid again, and must be downloaded again.' }]
      : []
  },
  async apply(ctx, plan) {
    if (!undoesGrant(plan) && !undoesRevocation(plan)) return
    await ctx.query(sql`
      update certificates.edition set state = 'VOIDED', ended_on = coalesce(ended_on, ${dayOf(ctx.now)})
      where county = ${plan.before.county} and case_id = ${plan.before.id}`)
  },
})
