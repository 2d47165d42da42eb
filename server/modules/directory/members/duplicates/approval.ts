/** The approval and the notice that a merge and its undo share. */
import type { Operation } from '#contract/operation'
import { type Context, joinSentences, type LocalizedText, notifyAll, requireApproval, type Services } from '#platform'
import { findCommonSuperior } from '../corrections/request.ts'
import { getApproverPermission, loadMemberAccounts } from '../membership.ts'
import type { MergedRecord } from './rows.ts'

interface MergeRequest {
  operation: Operation
  asked: Parameters<typeof requireApproval>[2]['asked']
  records: readonly [kept: MergedRecord, duplicate: MergedRecord]
  about: LocalizedText
  effects: readonly LocalizedText[]
}

/** Asks a superior of both records, who is neither of them. @throws DomainError AGREEMENT_NEEDED */
export async function requireMergeApproval(ctx: Context, services: Services, request: MergeRequest): Promise<void> {
  const { operation, asked, records, about, effects } = request
  const [kept, duplicate] = records
  const [one, other] = [await loadMemberAccounts(ctx, services, kept.id), await loadMemberAccounts(ctx, services, duplicate.id)]
  await requireApproval(ctx, services, {
    operation,
    needs: getApproverPermission([...one.posts, ...other.posts]),
    node: await findCommonSuperior(ctx, kept.home, duplicate.home),
    about,
    beside: joinSentences(effects),
    asked,
    matter: [kept.id, duplicate.id].toSorted(),
    concerns: [...one.accounts, ...other.accounts],
  })
}

/** Tells the holder of the record that stays. It does not name the other record, which may be another person's. */
export async function notifyKeptMember(
  ctx: Context,
  services: Services,
  memberId: string,
  once: string,
  title: LocalizedText,
): Promise<void> {
  await notifyAll(ctx, (await loadMemberAccounts(ctx, services, memberId)).accounts, {
    kind: 'members.corrected',
    title,
    body: {
      zh: '请核对考勤、党费和学时，有误的请联系支部。',
      en: 'Check your attendance, dues and study hours, and tell your branch of any error.',
    },
    because: { zh: '涉及您的个人信息。', en: 'This concerns your record.' },
    href: '/me',
    once,
  })
}
