/** Reveals a reporter's identity. It needs two officials whom the report does not name, and a purpose that the reporter can read. */
import { answersMentionName, readOfficeCase } from '#modules/core/cases'
import { numberInParts } from '#contract/core/cases'
import { unsealReporter } from '#contract/public-services/dispatch'
import { domainError, type Context, listApproved, requireApproval, type Node, sql, type TaskSource } from '#platform'
import { dayOf } from '#rules'
import { collectReporterContent } from './timeline.ts'
import { findEncryptedReporter, type Keys, decryptReporter, type Reporter, withRecordAccess, type Token } from './tokens.ts'

/**
 * Returns the reporter's name and phone after approval. Only the receiving office may ask, and not if it also handled the report. For a
 * complaint, heads outside that office do not see the request.
 * @throws DomainError NOT_FOUND, WRONG_STATE, AGREEMENT_NEEDED
 */
export async function revealReporter(ctx: Context, keys: Keys, node: Node, caseId: string): Promise<Reporter> {
  const { whole } = await readOfficeCase(ctx, keys, node, caseId)
  const { offices, rows, defined, county } = whole
  // After erasure it is impossible to check whom the report named.
  if (whole.key === undefined)
    throw domainError('WRONG_STATE', '内容已删除，无法查看反映人。', 'The report was erased. The reporter cannot be identified.')
  const content = collectReporterContent(whole)
  const isUnit = offices.get('unit')?.id === node.id || rows.some(({ step, nodeId }) => step === 'fix' && nodeId === node.id)
  if ([...offices.values()][0]?.id !== node.id || isUnit || answersMentionName(content, ctx.account.name))
    throw domainError('WRONG_STATE', '承办单位和涉及人员无权查看反映人。', 'The handling unit and people named cannot view the reporter.')
  const token = await ctx.find(
    sql<Token>`select county, id, was_complaint from reports.token where case_id = ${caseId} and part = 'REPORTED'`,
  )
  // A former complaint may have named the requester or the approver. Respond as if the reporter had left no details.
  const encrypted = token?.wasComplaint === false ? await findEncryptedReporter(ctx, token) : undefined
  if (token === undefined || encrypted === undefined)
    throw domainError('WRONG_STATE', '暂无可查看的姓名和电话。', 'No name or phone number is available.')
  const [number, purpose] = [numberInParts(whole.number), ctx.caller.purpose ?? '']
  const heads = await ctx.query(sql<{ id: string; name: string; nodeId: string }>`
    select a.id, a.name, p.node_id from agencies.agency g join platform.post p on p.node_id = g.id join platform.account a on a.id = p.account_id
    where starts_with(${node.path}, g.path)`)
  await requireApproval(ctx, keys, {
    operation: unsealReporter,
    needs: 'agree:reporter',
    node,
    about: { zh: `查看${number}的反映人，理由：${purpose}`, en: `View the reporter of ${number}. Reason: ${purpose}` },
    asked: { params: { organisationId: node.id, caseId }, query: { purpose } },
    concerns: heads
      .filter(({ name, nodeId }) => answersMentionName(content, name) || (defined.confided !== undefined && nodeId !== node.id))
      .map(({ id }) => id),
    fetched: true,
  })
  // The name of the discipline office would reveal where the complaint went.
  const trace = JSON.stringify([{ on: dayOf(ctx.now), office: defined.confided === undefined ? node.name : '纪委监委', purpose }])
  await withRecordAccess(ctx, token.id, (tokenCtx) =>
    tokenCtx.query(
      sql`update reports.reporter set unsealed = unsealed || ${trace}::jsonb where county = ${token.county} and id = ${token.id}`,
    ),
  )
  ctx.audit({ operation: unsealReporter.id, county, subjectId: caseId, rows: 1 })
  return decryptReporter(keys, encrypted.sealed)
}

/** Gives the requester a task once the second person has approved. */
export const listRevealTasks: TaskSource = async (ctx, { secrets }) => {
  const { post } = ctx.caller
  if (post?.node.kind !== 'DEPARTMENT') return []
  const approved = await listApproved(ctx, unsealReporter.id)
  return approved.map(({ id, about, askedSealed }) => {
    const { caseId } = (JSON.parse(secrets.open(askedSealed)) as { params: { caseId: string } }).params
    const title = { zh: '已同意查看反映人', en: 'Access to reporter details approved' }
    return {
      key: id,
      kind: 'reports.unseal',
      title,
      note: about,
      act: { zh: '查看详情', en: 'View details' },
      href: `/console/cases?case=${caseId}`,
      postId: post.id,
      since: null,
      due: null,
    }
  })
}
