/** Manual edits to files and facts, and the approvals that they need. */
import * as contract from '#contract/intranet/cadres'
import { factKinds, partOf, sexes } from '#contract/intranet/personnel'
import {
  type Call,
  domainError,
  type Context,
  DomainError,
  advisoryLock,
  type Node,
  type RawBuilder,
  save,
  type LocalizedText,
  checkIdempotency,
  type Services,
  sql,
  validationError,
} from '#platform'
import { findViolation, given } from '#procedures'
import { factForms } from '#procedures/intranet'
import { dayOf } from '#rules'
import { knowHeads, needsHead } from './approvals.ts'
import { type Cadre, type Fact, factColumns, factsOf, getFile, isOpened, keepWording, putFile, writer } from './file.ts'
import { plainName } from './relatives.ts'
import { findOpening, look } from './auditedRead.ts'
import { keepsParticulars, outdoes, type Said, weighty } from './criticalFacts.ts'
import { doubtsAbout, namesakesOf, shutsHeadOut } from './uniqueness.ts'

type Kept = Fact & { decided: boolean; isSettled: boolean; sealed: Buffer | null }

/** Loads and locks facts. A fact is settled unless the caller entered it manually today and no other user has edited it. */
const keptFacts = (ctx: Context, { county }: Node, which: RawBuilder<unknown>) =>
  ctx.query(sql<Kept>`
    select ${factColumns}, decided, answers_sealed as sealed, decided or written_on < platform.today() or by_name <> ${writer(ctx)} or exists (
      select from cadres.wording w where w.county = f.county and w.fact_id = f.id and w.was ->> 'by_name' <> ${writer(ctx)}) as is_settled
    from cadres.fact f where county = ${county} and ${which} for update`)

async function mustBeOpen(ctx: Context, office: Node, { kind, cadreId }: Kept): Promise<void> {
  if (partOf[kind] === 'SEALED' && (await findOpening(ctx, office, cadreId)) === undefined)
    throw domainError('SEALED', '这一项已密封，请先申请开启。', 'This is sealed: ask for it to be opened first.')
}

const isGuarded = ({ kind, decided, isSettled }: Kept) => decided || (isSettled && weighty.includes(kind))

async function overfills(ctx: Context, office: Node, id: string, { positionId, until }: Said): Promise<boolean> {
  if (positionId === null || (until !== null && until < dayOf(ctx.now))) return false
  await advisoryLock(ctx, `positions ${office.id}`)
  const full = sql`
    select from cadres.position p where county = ${office.county} and id = ${positionId} and (abolished_on is not null or places <= (
      select count(*) from cadres.fact f where f.county = p.county and f.node_id = p.node_id and f.kind = 'OFFICE' and f.position_id = p.id and f.id <> ${id}
        and coalesce(f.until_day >= platform.today(), true)))`
  return (await ctx.find(full)) !== undefined
}

/** Checks whether saving a fact needs a head's approval. Ordinary additions do not; changes that affect critical facts do. */
async function takesHead(ctx: Context, office: Node, file: Cadre, id: string, before: Kept | undefined, now: Said): Promise<boolean> {
  if (before !== undefined && isGuarded(before) && (before.decided || now.kind !== 'PARTICULARS' || !keepsParticulars(before, now)))
    return true
  const others = await keptFacts(ctx, office, sql`cadre_id = ${now.cadreId} and id <> ${id}`)
  if (others.some((old) => isGuarded(old) && outdoes(now, old, dayOf(ctx.now)))) return true
  if (now.kind === 'KIN' && (await shutsHeadOut(ctx, office, file, [{ name: now.answers['name'], kinId: now.kinId }]))) return true
  return overfills(ctx, office, id, now)
}

/** Formats a fact for the approver, with its linked unit, position or file. */
async function inWords(ctx: Context, { county }: Node, fact: Said | undefined): Promise<LocalizedText> {
  if (fact === undefined) return { zh: '（无）', en: '(nothing)' }
  const { kind, from, until, answers, unitId, positionId, kinId } = fact
  const { linked } = await ctx.get(sql<{ linked: string }>`
    select concat((select name from cadres.unit where county = ${county} and id = ${unitId}::uuid),
      (select name from cadres.position where county = ${county} and id = ${positionId}::uuid),
      (select name from cadres.file where county = ${county} and id = ${kinId}::uuid)) as linked`)
  const form = Object.entries(factForms[kind]).filter(([key]) => answers[key] !== undefined)
  const say = (language: keyof LocalizedText, link: string) => {
    const said = form.map(([key, { options }]) => options?.[String(answers[key])]?.[language] ?? String(answers[key]))
    return `${factKinds.words[kind][language]} ${from}–${until ?? ''} ${said.join(' ')}${linked && link}`
  }
  return { zh: say('zh', `（关联：${linked}）`), en: say('en', ` (linked to ${linked})`) }
}

const changeInWords = (name: string, before: LocalizedText, now: LocalizedText): LocalizedText => ({
  zh: `改动${name}的档案：${before.zh} → ${now.zh}`,
  en: `Change the file of ${name}: ${before.en} → ${now.en}`,
})

/** Requires approval for a change to a fact. The response shows the requester the current value, so the access is logged. */
async function agreeOnFact(
  ctx: Context,
  services: Services,
  office: Node,
  { id, name }: Cadre,
  { before, now, ...wish }: { before: Said | undefined; now?: Said } & Omit<Parameters<typeof needsHead>[4], 'about'>,
): Promise<void> {
  const about = changeInWords(name, await inWords(ctx, office, before), await inWords(ctx, office, now))
  try {
    await needsHead(ctx, services, office, [id], { ...wish, about })
  } catch (error) {
    if (before !== undefined && error instanceof DomainError && error.code === 'AGREEMENT_NEEDED')
      await look(ctx, services, office, id, 'KEEPING', { only: [partOf[before.kind]] })
    throw error
  }
}

function whoInWords({ name, sex }: Pick<Cadre, 'name' | 'sex'>, also: readonly LocalizedText[]): LocalizedText {
  const all = [{ zh: name, en: name }, sexes.words[sex], ...also]
  return { zh: all.map(({ zh }) => zh).join('，'), en: all.map(({ en }) => en).join(', ') }
}

/** Requires a head's approval for a new file if there are any `doubts`. */
export async function agreeOnNewFile(
  ctx: Context,
  services: Services,
  office: Node,
  who: Pick<Cadre, 'name' | 'sex'>,
  { doubts, cadreIds, ...wish }: Awaited<ReturnType<typeof doubtsAbout>> & Omit<Parameters<typeof needsHead>[4], 'about'>,
): Promise<void> {
  if (doubts.length === 0) return
  const { zh, en } = whoInWords(who, doubts)
  const about = { zh: `建立档案：${zh}`, en: `Open a file: ${en}` }
  await needsHead(ctx, services, office, cadreIds, { matter: [office.id, who.name], ...wish, about })
}

/**
 * Creates a file or changes its identity. The identity decides who is a relative and who sees the access log. So it needs a head's approval
 * once any fact is settled, or if `doubtsAbout` finds a reason.
 */
export async function putCadre(ctx: Context, services: Services, { node, params, body }: Call<typeof contract.putCadre>): Promise<Cadre> {
  const { cadreId: id } = params
  const named = { ...body, name: plainName(body.name) }
  const { version, ...now } = named
  const wish = { operation: contract.putCadre, asked: { params, body } }
  const before = version === undefined ? undefined : await getFile(ctx, node, id, true)
  if (!(await isOpened(ctx, node.county, id)))
    await agreeOnNewFile(ctx, services, node, now, { ...(await doubtsAbout(ctx, node, { id, ...now })), ...wish })
  if (before !== undefined && checkIdempotency(before, {}, now, version) === undefined) {
    const facts = await keptFacts(ctx, node, sql`cadre_id = ${id}`)
    const bornOn = (await factsOf(ctx, node, ['PARTICULARS'], [id])).at(-1)?.answers['bornOn']
    const { doubts, cadreIds } = await doubtsAbout(ctx, node, { id, ...now }, { bornOn })
    if ((await knowHeads(ctx, node))(now)) doubts.push({ zh: '视为负责人本人的档案', en: 'counted as a head’s own file' })
    const linked = before.memberId === now.memberId ? [] : [{ zh: '改动对应的党员', en: 'with another link to the roster' }]
    const about = changeInWords(before.name, whoInWords(before, []), whoInWords(now, [...linked, ...doubts]))
    if (doubts.length > 0 || facts.some(({ isSettled }) => isSettled))
      await needsHead(ctx, services, node, [id, ...cadreIds], { ...wish, about })
  }
  return putFile(ctx, node, id, named)
}

/** @throws DomainError INVALID naming the field, if the office has no such row */
export async function mustHave(ctx: Context, office: Node, table: string, field: string, id: string | null): Promise<void> {
  if (
    id === null ||
    (await ctx.find(sql`select from ${sql.table(table)} where county = ${office.county} and id = ${id} and node_id = ${office.id}`))
  )
    return
  throw validationError('INVALID', field, '本级没有这一项，请从列表里选。', 'This office has no such thing: choose from the list.')
}

export async function putFact(ctx: Context, services: Services, { node, params, body }: Call<typeof contract.putFact>) {
  const { secrets } = services
  const { cadreId, factId: id } = params
  const { version, kind, from, until, positionId, kinId } = body
  const file = await getFile(ctx, node, cadreId, true)
  const fault = findViolation(factForms[kind], body.answers, { today: dayOf(ctx.now) })
  if (fault !== undefined) throw validationError('INVALID', `body.answers.${fault.key}`, fault.sentence.zh, fault.sentence.en)
  if (until !== null && until < from)
    throw validationError('INVALID', 'body.until', '结束日期不能早于开始日期。', 'It cannot end before it begins.')
  if (kind === 'OFFICE' && from > dayOf(ctx.now))
    throw validationError(
      'INVALID',
      'body.from',
      '还没有任职的不记入档案，请走选拔任用。',
      'An office is written down once it is held: move an appointment.',
    )
  if (kinId === cadreId) throw validationError('INVALID', 'body.kinId', '亲属不能是本人。', 'Nobody is their own relative.')
  await mustHave(ctx, node, 'cadres.unit', 'body.unitId', body.unitId)
  await mustHave(ctx, node, 'cadres.position', 'body.positionId', positionId)
  await mustHave(ctx, node, 'cadres.file', 'body.kinId', kinId)
  const seat = await ctx.find(
    sql<{ unitId: string }>`select unit_id from cadres.position where county = ${node.county} and id = ${positionId}::uuid`,
  )
  const [answers, unitId] = [given(factForms[kind], body.answers), seat?.unitId ?? body.unitId]
  if (kind === 'KIN') answers['name'] = plainName(String(answers['name']))
  const [kept] = await keptFacts(ctx, node, sql`id = ${id}`)
  const before = kept?.sealed ? { ...kept, answers: JSON.parse(secrets.open(kept.sealed)) as Fact['answers'] } : kept
  if (
    before !== undefined &&
    checkIdempotency(before, { cadreId, kind }, { from, until, answers, unitId, positionId, kinId }, version) !== undefined
  )
    return { id, version: before.version }
  if (before === undefined && version !== undefined) throw new DomainError('NOT_FOUND')
  if (before !== undefined) await mustBeOpen(ctx, node, before)
  const now = { cadreId, kind, from, until, answers, unitId, positionId, kinId }
  if (kind === 'PARTICULARS' && answers['bornOn'] !== before?.answers['bornOn'])
    await namesakesOf(ctx, node, file, answers['bornOn'], 'body.answers.bornOn')
  if (await takesHead(ctx, node, file, id, before, now))
    await agreeOnFact(ctx, services, node, file, { before, now, operation: contract.putFact, asked: { params, body } })
  if (before !== undefined) await keepWording(ctx, node, id)
  const said = partOf[kind] === 'SEALED' ? { answers: {}, answersSealed: secrets.seal(JSON.stringify(answers)) } : { answers }
  const row = { ...said, fromDay: from, untilDay: until, unitId, positionId, kinId, byName: writer(ctx) }
  await ctx.query(save('cadres.fact', before, { county: node.county, id }, row, { nodeId: node.id, path: node.path, cadreId, kind }))
  ctx.happened('cadres.fact.saved', node, cadreId)
  return { id, version: (before?.version ?? 0) + 1 }
}

/** Deletes a fact and keeps its last version in the history. Idempotent. */
export async function strikeFact(ctx: Context, services: Services, { node, params }: Call<typeof contract.strikeFact>): Promise<void> {
  const file = await getFile(ctx, node, params.cadreId, true)
  const [fact] = await keptFacts(ctx, node, sql`id = ${params.factId}`)
  if (fact?.cadreId !== params.cadreId) return
  await mustBeOpen(ctx, node, fact)
  if (isGuarded(fact)) await agreeOnFact(ctx, services, node, file, { before: fact, operation: contract.strikeFact, asked: { params } })
  await keepWording(ctx, node, fact.id)
  await ctx.query(sql`delete from cadres.fact where county = ${node.county} and id = ${fact.id}`)
  ctx.happened('cadres.fact.struck', node, params.cadreId)
}
