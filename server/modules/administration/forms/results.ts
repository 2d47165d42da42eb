/** What the publishing office reads: replies, totals, and the units that have not answered. */
import type * as contract from '#contract/administration/forms'
import type { QueryOf, ReturnsOf } from '#contract/operation'
import { canSignInSql } from '#modules/core/staffing'
import { placeName } from '#modules/directory/agencies'
import { type Context, domainError, listPage, type Node, type RawBuilder, type Services, sql } from '#platform'
import { expectedUnits } from './collections.ts'
import { getOwnForm, mayReadReplies } from './forms.ts'
import { findCurrentPeriod, listPeriods } from './periods.ts'
import {
  countedStates,
  type FormWithVersions,
  isCounted,
  type Keys,
  openAnswers,
  replyRows,
  type StoredReply,
  toReplyRow,
} from './storage.ts'
import { selectUnitOfficers } from './respondents.ts'
import { addAnswers, emptyTotals, type FieldTotal, type MergedField, mergeFields } from './tally.ts'
import { type KeyedField, listEarlierMeaningKeys, listKeyedFields, toKeyedAnswers } from './meanings.ts'

type Totals = ReturnsOf<typeof contract.getTotals>
type MissingUnits = ReturnsOf<typeof contract.listMissingUnits>

/** The replies of one form, in one period or in all. */
export interface Results {
  form: FormWithVersions
  /** The fields of all released versions. */
  fields: MergedField[]
  /** The fields of each version, with the keys that `fields` has. */
  fieldsByVersion: Map<number, KeyedField[]>
  /** SQL condition on reply `r`. */
  condition: RawBuilder<unknown>
  /** SQL: the units that must answer, for a collection. */
  units: RawBuilder<unknown> | undefined
  states: Totals['states']
  counted: number
  withheld: boolean
}

/** With fewer replies, the office could guess the authors. */
const minAnonymousReplies = 3
/** Other requests are served between two batches. */
const batchSize = 1000

/** @throws DomainError NOT_FOUND; NOT_ALLOWED for a sensitive form, unless the caller heads its office */
export async function getResults(
  ctx: Context,
  node: Node,
  formId: string,
  { period, approvedOnly }: QueryOf<typeof contract.getTotals>,
): Promise<Results> {
  const form = await getOwnForm(ctx, node, formId)
  if (!mayReadReplies(ctx.post, form))
    throw domainError(
      'NOT_ALLOWED',
      '该表单含敏感信息，仅发布单位负责人可查看。',
      'Only the heads of the publishing office can read this sensitive form.',
    )
  const { live } = form
  const condition = sql`r.form_id = ${formId} and ${period === undefined ? sql`true` : sql`r.period = ${period}`}
    and ${approvedOnly === undefined ? sql`true` : sql`r.state = 'APPROVED'`}`
  const states = await ctx.query(
    sql<Totals['states'][number]>`select state, count(*)::int from forms.reply r where ${condition} group by state order by state`,
  )
  const counted = states.reduce((sum, { state, count }) => sum + (countedStates.includes(state) ? count : 0), 0)
  const fieldsByVersion = listKeyedFields(form)
  return {
    form,
    fields: mergeFields([...fieldsByVersion].map(([version, items]) => ({ version, items })).toReversed()),
    fieldsByVersion,
    condition,
    units: live?.collection ? expectedUnits(node, live, period ?? findCurrentPeriod(form, ctx.now)) : undefined,
    states,
    counted,
    withheld: live?.design.anonymous === true && counted < minAnonymousReplies,
  }
}

/** Lists replies, newest first; anonymous ones in the random order of their ids. `q` searches the names of senders and organisations. */
export async function listReplies(
  ctx: Context,
  keys: Keys,
  { condition, withheld, fieldsByVersion }: Results,
  query: QueryOf<typeof contract.listReplies>,
): Promise<ReturnsOf<typeof contract.listReplies>> {
  const page = await listPage(ctx, query, {
    ...replyRows,
    where: withheld ? sql`false` : condition,
    filters: { state: sql`r.state` },
    search: { names: [sql`a.name`, placeName(sql`r.sender_node_id`)] },
    order: sql`r.submitted_at desc, r.id`,
  })
  const items = page.items.map((reply) => ({
    ...toReplyRow(reply),
    answers: openAnswers(keys, reply),
    earlierMeaningKeys: listEarlierMeaningKeys(fieldsByVersion.get(reply.version) ?? []),
  }))
  return { ...page, items }
}

async function addUp(ctx: Context, keys: Keys, { fields, fieldsByVersion, condition }: Results): Promise<FieldTotal[]> {
  const totals = emptyTotals(fields)
  let batch: Pick<StoredReply, 'id' | 'version' | 'answersSealed'>[] = []
  do {
    const isNext: RawBuilder<unknown> = batch.length === 0 ? sql`true` : sql`r.id > ${batch.at(-1)?.id}`
    batch = await ctx.query(
      sql`select id, version, answers_sealed from forms.reply r where ${condition} and ${isCounted} and ${isNext} order by id limit ${batchSize}`,
    )
    for (const reply of batch) addAnswers(totals, toKeyedAnswers(fieldsByVersion.get(reply.version) ?? [], openAnswers(keys, reply)))
  } while (batch.length === batchSize)
  return totals
}

/** Decrypts and adds up every counted reply, so its time grows with their number. */
export async function getTotals(ctx: Context, keys: Keys, results: Results): Promise<Totals> {
  const { form, units, states, counted, withheld } = results
  const answered = await ctx.query(
    sql<{ period: string }>`select distinct period from forms.reply where form_id = ${form.id} and period is not null`,
  )
  const scheduled = listPeriods(form, ctx.now)
  return {
    counted,
    states,
    withheld,
    periods: [...new Set([...scheduled, ...answered.map(({ period }) => period)])].toSorted().toReversed(),
    currentPeriod: findCurrentPeriod(form, ctx.now),
    units:
      units === undefined
        ? null
        : await ctx.get(
            sql<Totals['units']>`select count(*)::int as expected, count(*) filter (where is_missing)::int as missing from (${units}) u`,
          ),
    fields: withheld ? [] : await addUp(ctx, keys, results),
  }
}

/** Lists the units that still owe a reply. A voluntary form has none. */
export async function listMissingUnits(
  ctx: Context,
  { outgoing }: Services,
  { form, units }: Results,
  query: QueryOf<typeof contract.listMissingUnits>,
): Promise<MissingUnits> {
  if (units === undefined) return { items: [], next: null }
  const canSignIn = canSignInSql(ctx, await outgoing.canSend(ctx))
  return listPage(ctx, query, {
    columns: sql<MissingUnits['items'][number]>`
      u.id, u.name, exists (${selectUnitOfficers()}) as has_account, exists (${selectUnitOfficers(canSignIn)}) as can_sign_in,
      (select reminded_on from forms.reminder where form_id = ${form.id} and unit_id = u.id)`,
    from: sql`(${units}) u`,
    where: sql`u.is_missing`,
    search: { names: [sql`u.name`] },
    order: sql`u.area_code, u.path`,
  })
}
