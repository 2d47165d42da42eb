/** Demo history: the documents that approved the current terms, a renamed branch in each prefecture, and a voided document. */
import { type Context, type Services, sql } from '#platform'
import { addDays, dayOf } from '#rules'
import { applyChangeDocument } from '../change.ts'
import { findNodes } from '../nodes.ts'
import { voidChangeDocument } from '../voidChange.ts'
import { getDemoActor } from './actor.ts'

const trades = ['种植', '养殖', '乡村旅游', '农产品加工']

export async function seedHistory(ctx: Context, services: Services): Promise<void> {
  await ctx.query(sql`
    insert into organisations.change (id, organisation_id, organisation_name, document_no, decided_on, effective_on, note, kind, content, content_hash, by_account, by_name, at)
    select gen_random_uuid(), o.id, o.short_name,
      left(c.short_name, 1) || '党复〔' || to_char(t.start_on, 'YYYY') || '〕' || row_number() over (partition by c.id, extract(year from t.start_on) order by t.start_on) || '号',
      t.start_on, t.start_on, '同意换届选举结果', 'TERM',
      jsonb_build_object('kind', 'TERM', 'term', jsonb_build_object('seq', t.seq, 'startOn', t.start_on, 'nominalEndOn', t.nominal_end_on, 'extendedTo', null, 'seats', t.seats)),
      '', md5(c.id::text)::uuid, c.short_name || '管理员', t.start_on + time '15:00'
    from organisations.term t join organisations.organisation o on o.id = t.organisation_id
    join organisations.organisation p on p.id = o.parent_id
    join organisations.organisation c on c.id = case when p.kind = 'GENERAL_BRANCH' then p.parent_id else p.id end
    where t.seats <> '[]' and not exists (select from organisations.change k where k.organisation_id = o.id)`)
  await renameBranches(ctx, services)
}

/** Prefers a branch without accounts, so that the demo users' branches keep their names. */
async function renameBranches(ctx: Context, services: Services): Promise<void> {
  const rows = await ctx.query(sql<{ id: string; name: string; shortName: string }>`
    select distinct on (left(area_code, 4)) id, name, short_name from organisations.organisation
    where kind = 'BRANCH' and sector = 'RURAL' and dissolved_on is null
    order by left(area_code, 4), id in (select node_id from platform.post), id desc`)
  for (const [n, { id, name, shortName }] of rows.entries()) {
    const [branch] = await findNodes(ctx, [id])
    if (branch === undefined) continue
    const on = addDays(dayOf(ctx.now), -4 - n * n)
    const rename = (old: string) => old.replace(/(第.)?党支部$/, `${trades[n % trades.length]}产业党支部`)
    const document = {
      documentNo: `${name.slice(0, 1)}党发〔${on.slice(0, 4)}〕${40 - n}号`,
      decidedOn: on,
      effectiveOn: on,
      note: '按产业优化党组织设置',
      change: { kind: 'RENAME' as const, name: rename(name), shortName: rename(shortName) },
    }
    const clerk = await getDemoActor(ctx, services, branch, 'COMMITTEE_ADMIN')
    await clerk.run(on, (past) => applyChangeDocument(past, branch, crypto.randomUUID(), document))
    const change = { kind: 'EXCEPTION' as const, ruleId: 'ORG-BRANCH-MAX', reason: '党员居住集中，暂不分设', until: null }
    const mistake = { ...document, documentNo: document.documentNo.replace('党发', '党复'), note: '', change }
    const [parent = branch] = await findNodes(ctx, [branch.parentId ?? id])
    const superior = await getDemoActor(ctx, services, parent, 'COMMITTEE_ADMIN')
    await superior.run(on, async (past) => {
      const { id: changeId } = await applyChangeDocument(past, branch, crypto.randomUUID(), mistake)
      await voidChangeDocument(past, services, branch, changeId, '批复的是邻村党支部，录入时选错')
    })
  }
}
