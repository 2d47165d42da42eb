/** Searches files, and creates them from the member roster or an imported form. */
import { hash } from 'node:crypto'
import * as contract from '#contract/intranet/dossier'
import type { ReturnsOf } from '#contract/operation'
import { levels, opens } from '#contract/intranet/personnel'
import { getFromRoster } from '#modules/directory/members'
import {
  advisoryLock,
  type Call,
  type Context,
  listPage,
  matchesSearch,
  type RunInTransaction,
  type Services,
  sql,
  update,
  validationError,
} from '#platform'
import { dayOf } from '#rules'
import { grades } from '#rules/grades'
import { addFact, type Cadre, isOwnOrKinFile, fileExists, identityColumns, putFile } from './file.ts'
import { fromElements } from './form/elements.ts'
import { saveImportedWording } from './form/importedWording.ts'
import { readElements } from './form/lrmx.ts'
import { encodePortrait, savePortrait } from './form/portrait.ts'
import { extractFacts, wordingOf } from './form/toFacts.ts'
import { refreshSummaries } from './roster/summary.ts'
import { logCadreListAccess } from './auditedRead.ts'
import { findApprovalReasons } from './uniqueness.ts'
import { countHolders, listUnitsAndPositions } from './units.ts'
import { addCheckedFacts, requireNewFileApproval } from './write.ts'

type CadreList = ReturnsOf<typeof contract.listCadres>

const gradeLabels = Object.fromEntries(Object.entries(grades).map(([grade, { zh }]) => [grade, zh]))

/**
 * Lists files by pinyin name, never by rank, without the caller's own and relatives' files. A person with no office is shown with unit and
 * grade.
 */
export async function listCadres(ctx: Context, { node, query }: Call<typeof contract.listCadres>): Promise<CadreList> {
  const { q, purpose } = query
  const searchesSchools = q.trim() !== '' && opens[purpose].parts.includes('EDUCATION')
  await refreshSummaries(ctx, node)
  const page = await listPage(ctx, query, {
    columns: sql<CadreList['items'][number]>`f.id, f.name, f.sex, f.member_id, f.version, o.holds, o.level`,
    from: sql`cadres.file f
    left join cadres.summary s on s.county = f.county and s.cadre_id = f.id, lateral (
      select coalesce(array_agg(answers ->> 'title' order by from_day, id) filter (where kind = 'OFFICE'),
          array_remove(array[nullif(concat((select name from cadres.unit u where u.county = f.county and u.id = s.unit_ids[1]),
            ${JSON.stringify(gradeLabels)}::jsonb ->> (array_agg(answers ->> 'grade' order by from_day desc) filter (where kind = 'GRADE'))[1]), '')], null)) as holds,
        (${[...levels]}::text[])[min(array_position(${[...levels]}::text[], answers ->> 'level'))] as level
      from cadres.fact where county = f.county and cadre_id = f.id and kind in ('OFFICE', 'GRADE')
        and platform.today() between from_day and coalesce(until_day, 'infinity')) o`,
    where: sql`f.node_id = ${node.id} and not ${isOwnOrKinFile(ctx)}
      and (${matchesSearch({ names: [sql`f.name`], texts: [sql`array_to_string(o.holds, ' ')`] }, q)}
        ${searchesSchools ? sql`or f.id in (select cadre_id from cadres.fact where node_id = ${node.id} and kind = 'EDUCATION' and ${matchesSearch({ texts: [sql`answers ->> 'school'`, sql`answers ->> 'degreeSchool'`] }, q)})` : sql``})`,
    filters: { unitId: (id) => sql`${id}::uuid = any(s.unit_ids)`, level: sql`o.level` },
    order: [
      ['text', sql`f.spelt`],
      ['id', sql`f.id`],
    ],
    cursorRow: (id) => sql`cadres.file f where f.county = ${node.county} and f.id = ${id}`,
  })
  return { ...page, watermark: await logCadreListAccess(ctx, node, purpose, ['CAREER'], null) }
}

/** Creates a file, prefilled with the member's data from the roster. */
export async function openFromRoster(ctx: Context, services: Services, call: Call<typeof contract.openFromRoster>): Promise<Cadre> {
  const { node, params, body } = call
  const { name, gender, bornOn, ethnicity, joinedOn, fullMemberOn } = await getFromRoster(
    ctx,
    services.secrets,
    body.memberId,
    'cadres.openFromRoster',
  )
  if (gender !== '1' && gender !== '2')
    throw validationError(
      'INVALID',
      'body.memberId',
      '名册中缺少该党员的性别，请手工建档。',
      'The member’s sex is missing from the roster. Create the file manually.',
    )
  const isReplay = await fileExists(ctx, node.county, params.cadreId)
  const person = { name, sex: gender === '1' ? 'MALE' : 'FEMALE', memberId: body.memberId } as const
  if (!isReplay) {
    const concerns = await findApprovalReasons(ctx, node, { id: params.cadreId, ...person }, { bornOn })
    await requireNewFileApproval(ctx, services, node, person, { ...concerns, operation: contract.openFromRoster, asked: { params, body } })
  }
  const file = await putFile(ctx, node, params.cadreId, person)
  const answers = { bornOn, ethnicity, ...(joinedOn !== null && { joinedOn }), ...(fullMemberOn !== null && { fullMemberOn }) }
  if (!isReplay) await addFact(ctx, node, { cadreId: file.id, kind: 'PARTICULARS', from: dayOf(ctx.now), answers, decided: false })
  return file
}

const monthsOnlyNote = {
  zh: '原表只有年月，日期暂记为当月 1 日。导入后请对照档案更正。',
  en: 'The form has only months, so each date is stored as the first of its month. Correct them from the archive.',
}

/**
 * Creates a file from an `.lrmx` form. Never changes an existing file.
 * @throws DomainError LRMX_UNREADABLE, HAS_FILE, AGREEMENT_NEEDED
 */
export async function importLrmx(
  services: Services,
  { node, params, query, body }: Call<typeof contract.importLrmx>,
  within: RunInTransaction,
) {
  const { cadreId } = params
  const [today, establishment] = await within(async (ctx) => [dayOf(ctx.now), await listUnitsAndPositions(ctx, node)] as const)
  const upload: unknown = body
  const bytes = Buffer.isBuffer(upload) ? upload : Buffer.alloc(0)
  const { elements, photo } = readElements(bytes)
  const form = fromElements(elements, today)
  const jpeg = photo && (await encodePortrait(photo))
  const sex = form.sex === '男' ? 'MALE' : form.sex === '女' ? 'FEMALE' : undefined
  if (sex === undefined || form.name.length > 50)
    throw validationError(
      'LRMX_UNREADABLE',
      'body',
      '表中姓名或性别有误，请在编辑器中更正后导入。',
      'The name or sex is invalid. Correct it in the editor first.',
    )
  const { facts, notes } = extractFacts(form, today, establishment)
  const result = { name: form.name, facts: facts.map(({ assumed: _assumed, ...fact }) => fact), notes: [monthsOnlyNote, ...notes] }
  const person = { name: form.name, sex, memberId: null } as const
  await within(async (ctx) => {
    if (await fileExists(ctx, node.county, cadreId)) return void (query.trial ?? (await putFile(ctx, node, cadreId, person)))
    const details = { bornOn: `${form.bornIn}-01`, kinNames: form.kin.map(({ name }) => name) }
    const concerns = await findApprovalReasons(ctx, node, { id: cadreId, ...person }, details)
    await advisoryLock(ctx, `positions ${node.id}`)
    const holders = await countHolders(ctx, node)
    for (const { id, name, places } of establishment.positions)
      if ((holders.get(id) ?? 0) >= places && result.facts.some(({ positionId, until }) => positionId === id && until === null))
        concerns.doubts.push({ zh: `${name}已满职数`, en: `${name} has no free place` })
    if (query.trial !== undefined)
      return void result.notes.unshift(
        ...concerns.doubts.map(({ zh, en }) => ({ zh: `须经负责人同意：${zh}。`, en: `Approval by the head is required: ${en}.` })),
      )
    // The approval is bound to the form's hash, so the second upload may use a different file id.
    const asked = { params: { organisationId: node.id }, body: [hash('sha256', bytes), concerns] }
    await requireNewFileApproval(ctx, services, node, person, { ...concerns, operation: contract.importLrmx, asked, fetched: true })
    await putFile(ctx, node, cadreId, person)
    await addCheckedFacts(
      ctx,
      node,
      result.facts.map((fact) => ({ ...fact, cadreId, decided: false })),
    )
    if (jpeg !== undefined) await savePortrait(ctx, node, cadreId, jpeg)
    await saveImportedWording(ctx, node, cadreId, wordingOf(elements, { ...person, facts: result.facts }, today, establishment.units))
    if (form.identityNumber !== undefined)
      await ctx.query(update('cadres.file', { county: node.county, id: cadreId }, identityColumns(services.secrets, form.identityNumber)))
  })
  return result
}
