/** What is written into files by hand. */
import * as contract from '#contract/cadres'
import { type FactKind, factKinds, partOf } from '#contract/personnel'
import {
  type Call,
  cannot,
  type Context,
  DomainError,
  inTurn,
  type Node,
  type RawBuilder,
  save,
  type Sentence,
  sentAgain,
  type Services,
  sql,
  wrong,
} from '#platform'
import { amiss, given } from '#procedures'
import { factForms } from '#procedures/intranet'
import { dayOf } from '#rules'
import { needsHead } from './agree.ts'
import { type Fact, factColumns, getFile, keepWording, writer } from './file.ts'
import { findOpening } from './look.ts'

type Kept = Fact & { decided: boolean; isSettled: boolean; sealed: Buffer | null }
type Said = Pick<Fact, 'cadreId' | 'kind' | 'from' | 'until' | 'answers' | 'positionId'>

/** A fact is settled unless the caller has written it by hand today. */
const keptFacts = (ctx: Context, { county }: Node, which: RawBuilder<unknown>) =>
  ctx.query(sql<Kept>`
    select ${factColumns}, decided, decided or written_on < platform.today() or by_name <> ${writer(ctx)} as is_settled, answers_sealed as sealed
    from cadres.fact where county = ${county} and ${which} for update`)

async function mustBeOpen(ctx: Context, office: Node, { kind, cadreId }: Kept): Promise<void> {
  if (partOf[kind] === 'SEALED' && (await findOpening(ctx, office, cadreId)) === undefined)
    throw cannot('SEALED', '这一项已密封，请先申请开启。', 'This is sealed: ask for it to be opened first.')
}

/** What appointments and promotions are judged by. */
const weighty: readonly FactKind[] = ['PARTICULARS', 'OFFICE', 'GRADE', 'REGISTRATION', 'ASSESSMENT', 'SANCTION', 'KIN']
const isGuarded = ({ kind, decided, isSettled }: Kept) => decided || (isSettled && weighty.includes(kind))

/** Of the particulars, only these days are guarded, and only once they are known. */
const keepsAges = (old: Said, now: Said) =>
  ['bornOn', 'joinedOn', 'workingSince'].every((day) => [undefined, now.answers[day]].includes(old.answers[day]))

/** Would the new fact count instead of the old one of its kind, though that stays as it is? */
function outdoes(now: Said, old: Said, today: string): boolean {
  if (now.kind === 'PARTICULARS') return !keepsAges(old, now)
  if (now.kind === 'ASSESSMENT') return ['of', 'year'].every((key) => old.answers[key] === now.answers[key])
  if (now.kind === 'OFFICE') return (now.until ?? today) >= today
  return ['GRADE', 'REGISTRATION'].includes(now.kind) && now.from <= (old.until ?? now.from) && old.from <= (now.until ?? old.from)
}

async function overfills(ctx: Context, office: Node, id: string, { positionId, until }: Said): Promise<boolean> {
  if (positionId === null || (until !== null && until < dayOf(ctx.now))) return false
  await inTurn(ctx, `positions ${office.id}`)
  const full = sql`
    select from cadres.position p where county = ${office.county} and id = ${positionId} and (abolished_on is not null or places <= (
      select count(*) from cadres.fact f where f.county = p.county and f.node_id = p.node_id and f.kind = 'OFFICE' and f.position_id = p.id and f.id <> ${id}
        and coalesce(f.until_day >= platform.today(), true)))`
  return (await ctx.find(full)) !== undefined
}

/** An officer adds to a file alone. To change what it is judged by takes a head. */
async function takesHead(ctx: Context, office: Node, id: string, before: Kept | undefined, now: Said): Promise<boolean> {
  if (before !== undefined && isGuarded(before) && (before.decided || now.kind !== 'PARTICULARS' || !keepsAges(before, now))) return true
  const others = await keptFacts(ctx, office, sql`cadre_id = ${now.cadreId} and kind = ${now.kind} and id <> ${id}`)
  return others.some((old) => isGuarded(old) && outdoes(now, old, dayOf(ctx.now))) || overfills(ctx, office, id, now)
}

/** A fact as the head who is asked reads it. */
function inWords({ kind, from, until, answers }: Said, language: keyof Sentence): string {
  const form = Object.entries(factForms[kind]).filter(([key]) => answers[key] !== undefined)
  const said = form.map(([key, { options }]) => options?.[String(answers[key])]?.[language] ?? String(answers[key]))
  return `${factKinds.words[kind][language]} ${from}–${until ?? ''} ${said.join(' ')}`
}

function changeInWords(name: string, before: Said | undefined, now: Said | undefined): Sentence {
  const say = (language: keyof Sentence, none: string) => [before, now].map((one) => (one ? inWords(one, language) : none)).join(' → ')
  return { zh: `改动${name}的档案：${say('zh', '（无）')}`, en: `Change the file of ${name}: ${say('en', '(nothing)')}` }
}

/** @throws DomainError INVALID naming the field, when the office has no such row */
export async function mustHave(ctx: Context, office: Node, table: string, field: string, id: string | null): Promise<void> {
  if (
    id === null ||
    (await ctx.find(sql`select from ${sql.table(table)} where county = ${office.county} and id = ${id} and node_id = ${office.id}`))
  )
    return
  throw wrong('INVALID', field, '本级没有这一项，请从列表里选。', 'This office has no such thing: choose from the list.')
}

export async function putFact(ctx: Context, services: Services, { node, params, body }: Call<typeof contract.putFact>) {
  const { secrets } = services
  const { cadreId, factId: id } = params
  const { version, kind, from, until, positionId, kinId } = body
  const { name } = await getFile(ctx, node, cadreId, true)
  const fault = amiss(factForms[kind], body.answers, { today: dayOf(ctx.now) })
  if (fault !== undefined) throw wrong('INVALID', `body.answers.${fault.key}`, fault.sentence.zh, fault.sentence.en)
  if (until !== null && until < from) throw wrong('INVALID', 'body.until', '结束日期不能早于开始日期。', 'It cannot end before it begins.')
  if (kind === 'OFFICE' && from > dayOf(ctx.now))
    throw wrong(
      'INVALID',
      'body.from',
      '还没有任职的不记入档案，请走选拔任用。',
      'An office is written down once it is held: move an appointment.',
    )
  if (kinId === cadreId) throw wrong('INVALID', 'body.kinId', '亲属不能是本人。', 'Nobody is their own relative.')
  await mustHave(ctx, node, 'cadres.unit', 'body.unitId', body.unitId)
  await mustHave(ctx, node, 'cadres.position', 'body.positionId', positionId)
  await mustHave(ctx, node, 'cadres.file', 'body.kinId', kinId)
  const seat = await ctx.find(
    sql<{ unitId: string }>`select unit_id from cadres.position where county = ${node.county} and id = ${positionId}::uuid`,
  )
  const [answers, unitId] = [given(factForms[kind], body.answers), seat?.unitId ?? body.unitId]
  const [kept] = await keptFacts(ctx, node, sql`id = ${id}`)
  const before = kept?.sealed ? { ...kept, answers: JSON.parse(secrets.open(kept.sealed)) as Fact['answers'] } : kept
  if (
    before !== undefined &&
    sentAgain(before, { cadreId, kind }, { from, until, answers, unitId, positionId, kinId }, version) !== undefined
  )
    return { id, version: before.version }
  if (before === undefined && version !== undefined) throw new DomainError('NOT_FOUND')
  if (before !== undefined) await mustBeOpen(ctx, node, before)
  const now = { cadreId, kind, from, until, answers, positionId }
  if (await takesHead(ctx, node, id, before, now))
    await needsHead(ctx, services, node, [cadreId], {
      operation: contract.putFact,
      about: changeInWords(name, before, now),
      asked: { params, body },
    })
  if (before !== undefined) await keepWording(ctx, node, id)
  const said = partOf[kind] === 'SEALED' ? { answers: {}, answersSealed: secrets.seal(JSON.stringify(answers)) } : { answers }
  const row = { ...said, fromDay: from, untilDay: until, unitId, positionId, kinId, byName: writer(ctx) }
  await ctx.query(save('cadres.fact', before, { county: node.county, id }, row, { nodeId: node.id, path: node.path, cadreId, kind }))
  ctx.happened('cadres.fact.saved', node, cadreId)
  return { id, version: (before?.version ?? 0) + 1 }
}

/** Twice is once. */
export async function strikeFact(ctx: Context, services: Services, { node, params }: Call<typeof contract.strikeFact>): Promise<void> {
  const { name } = await getFile(ctx, node, params.cadreId, true)
  const [fact] = await keptFacts(ctx, node, sql`id = ${params.factId}`)
  if (fact?.cadreId !== params.cadreId) return
  await mustBeOpen(ctx, node, fact)
  if (isGuarded(fact))
    await needsHead(ctx, services, node, [fact.cadreId], {
      operation: contract.strikeFact,
      about: changeInWords(name, fact, undefined),
      asked: { params },
    })
  await keepWording(ctx, node, fact.id)
  await ctx.query(sql`delete from cadres.fact where county = ${node.county} and id = ${fact.id}`)
  ctx.happened('cadres.fact.struck', node, params.cadreId)
}
