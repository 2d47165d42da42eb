/** Tests change documents and their validation on a small tree: a province, two prefectures, counties, townships and branches. */
import { randomUUID } from 'node:crypto'
import { afterAll, beforeAll, describe, expect, test } from 'vitest'
import { createTestDatabase, type TestDatabase } from '#test-app'
import {
  type Caller,
  type Context,
  createHookRegistry,
  DomainError,
  type Node,
  openPool,
  type Pool,
  sql,
  transact,
  newKeys,
  Secrets,
  withHooks,
} from '#platform'
import { addOrganisations, recountAll } from './add.ts'
import { listChangeDocuments, previewChangeDocument, putChangeDocument } from './change.ts'
import { memberCountsHook, memberNamesHook } from './hooks.ts'
import type { Kind } from './kinds.ts'
import { findNode } from './nodes.ts'
import { pathUnder } from './paths.ts'
import type { ChangeDocument } from './plan.ts'
import { getOrganisationDetail, listChildren } from './read.ts'
import { seatsOf } from './terms.ts'

let database: TestDatabase
let pool: Pool
const now = new Date('2026-03-31T12:00:00+08:00')
const members = new Map<string, number>()

const nodes = new Map<string, Node>()
const node = (name: string): Node => {
  const found = nodes.get(name)
  if (found === undefined) throw new Error(name)
  return found
}

function addNode(name: string, kind: Kind, above: string | null, county: string): void {
  const id = randomUUID()
  nodes.set(name, {
    id,
    name,
    kind,
    county,
    parentId: above === null ? null : node(above).id,
    ended: false,
    path: pathUnder(above === null ? '' : node(above).path, id),
  })
}

const secrets = new Secrets(newKeys())
const inTransaction = <T>(work: (ctx: Context) => Promise<T>, caller?: Caller) =>
  transact(pool, work, { now, ...(caller === undefined ? {} : { caller }) })

/** Loads an organisation's current node. */
async function currentNode(ctx: Context, id: string): Promise<Node> {
  const found = await findNode(ctx, id)
  if (found === undefined) throw new Error(id)
  return found
}

/** Builds a caller who is an administrator at this organisation. */
async function adminAt(name: string): Promise<Caller> {
  const found = await inTransaction((ctx) => currentNode(ctx, node(name).id))
  const account = {
    id: randomUUID(),
    name: '李主任',
    subjectId: null,
    personId: null,
    sessionId: randomUUID(),
    provenAt: new Date().toISOString(),
    posts: [],
  }
  return {
    account,
    post: { id: randomUUID(), role: 'ORG_DEPARTMENT', node: found, from: '2020-01-01', until: null },
    purpose: null,
    language: 'zh',
  }
}

const document = (change: ChangeDocument['change'], more: Partial<ChangeDocument> = {}): ChangeDocument => ({
  documentNo: '金组发〔2026〕3号',
  decidedOn: '2026-03-30',
  effectiveOn: '2026-03-31',
  note: '',
  change,
  ...more,
})

/** Applies a change document, and grants the second approval if one is needed. */
async function applyDocument(
  by: string,
  name: string,
  change: ChangeDocument['change'],
  more: Partial<ChangeDocument> = {},
  id: string = randomUUID(),
) {
  const caller = await adminAt(by)
  const attempt = () => inTransaction((ctx) => putChangeDocument(ctx, { secrets }, node(name), id, document(change, more)), caller)
  return attempt().catch(async (error: unknown) => {
    if (!(error instanceof DomainError) || error.code !== 'AGREEMENT_NEEDED') throw error
    await inTransaction((ctx) => ctx.query(sql`update platform.agreement set state = 'AGREED' where state = 'ASKED'`))
    return attempt()
  })
}

const captureError = async (attempt: Promise<unknown>): Promise<DomainError> => {
  const error: unknown = await attempt.then(
    () => undefined,
    (e: unknown) => e,
  )
  if (!(error instanceof DomainError)) throw new Error(`not refused: ${String(error)}`)
  return error
}

const events = (name: string) =>
  inTransaction((ctx) =>
    ctx.query(sql<{ type: string; data: Record<string, unknown> }>`
    select type, data from platform.event where node_id = ${node(name).id} and starts_with(type, 'organisations.') order by position`),
  )

beforeAll(async () => {
  database = await createTestDatabase()
  const counts = memberCountsHook.implement(async (ctx, among) => {
    const rows = await ctx.query(sql<{ id: string }>`select id from (${among}) as counted(county, id)`)
    const sum = rows.reduce((all, { id }) => all + (members.get(id) ?? 0), 0)
    return { full: sum, all: sum }
  })
  const names = memberNamesHook.implement(async (_ctx, ids) => new Map(ids.map((id) => [id, '王秀英'])))
  pool = withHooks(openPool(database.url, 'app', 4), createHookRegistry([{ name: 'members', hooks: [counts, names] }]))
  addNode('省委', 'LOCAL_COMMITTEE', null, '530000')
  addNode('甲州委', 'LOCAL_COMMITTEE', '省委', '532500')
  addNode('乙州委', 'LOCAL_COMMITTEE', '省委', '532600')
  addNode('甲县委', 'LOCAL_COMMITTEE', '甲州委', '532530')
  addNode('乙县委', 'LOCAL_COMMITTEE', '乙州委', '532601')
  addNode('东镇党委', 'GRASSROOTS_COMMITTEE', '甲县委', '532530')
  addNode('西镇党委', 'GRASSROOTS_COMMITTEE', '甲县委', '532530')
  addNode('南镇党委', 'GRASSROOTS_COMMITTEE', '乙县委', '532601')
  addNode('大村党总支', 'GENERAL_BRANCH', '东镇党委', '532530')
  addNode('上组党支部', 'BRANCH', '大村党总支', '532530')
  addNode('下组党支部', 'BRANCH', '大村党总支', '532530')
  addNode('独村党支部', 'BRANCH', '西镇党委', '532530')
  addNode('学校党支部', 'BRANCH', '西镇党委', '532530')
  addNode('南村党支部', 'BRANCH', '南镇党委', '532601')
  await inTransaction(async (ctx) => {
    await addOrganisations(
      ctx,
      [...nodes.values()].map(({ ended: _ended, ...n }) => ({
        ...n,
        kind: n.kind as Kind,
        nameFull: `中共${n.name}`,
        shortName: n.name,
        sector: 'RURAL',
        unitSituation: 'LEGAL_UNIT',
        units: [],
        areaCode: `${n.county}000000`,
        establishedOn: '2010-07-01',
      })),
    )
    await recountAll(ctx)
  })
})

afterAll(async () => {
  await pool.end()
  await database.close()
})

describe('a rename', () => {
  test('applies from its effective day, and earlier days keep the old name @main', async () => {
    const id = randomUUID()
    const change: ChangeDocument['change'] = { kind: 'RENAME', name: '西镇中心学校党支部', shortName: '中心学校党支部' }
    const record = await applyDocument('甲县委', '学校党支部', change, { version: 1 }, id)
    expect(record).toMatchObject({ id, organisationName: '学校党支部', documentNo: '金组发〔2026〕3号', byName: '李主任', change })
    const [today, before] = await inTransaction(
      async (ctx) =>
        [
          await getOrganisationDetail(ctx, node('学校党支部'), undefined),
          await getOrganisationDetail(ctx, node('学校党支部'), '2026-03-30'),
        ] as const,
    )
    expect(today).toMatchObject({ shortName: '中心学校党支部', nameFull: '中共西镇中心学校支部委员会', version: 2 })
    expect(before).toMatchObject({ shortName: '学校党支部', nameFull: '中共学校党支部' })

    // A replay returns the same record. The same ID with other content, or a stale version, is rejected.
    expect(await applyDocument('甲县委', '学校党支部', change, { version: 1 }, id)).toEqual(record)
    expect((await captureError(applyDocument('甲县委', '学校党支部', { ...change, shortName: '别名' }, {}, id))).code).toBe('ID_TAKEN')
    expect((await captureError(applyDocument('甲县委', '学校党支部', change, { version: 1 }))).code).toBe('STALE_VERSION')
    expect((await events('学校党支部')).map((event) => event.type)).toEqual(['organisations.organisation.renamed'])
    const audits = await inTransaction((ctx) =>
      ctx.query(sql`select from platform.audit where subject_id = ${node('学校党支部').id} and row_count > 0`),
    )
    expect(audits).toHaveLength(1)
  })
})

describe('a move', () => {
  test('includes all descendants, updates the counters and leaves past days unchanged', async () => {
    const old = node('大村党总支').path
    const plan = await inTransaction(
      (ctx) => previewChangeDocument(ctx, node('大村党总支'), document({ kind: 'MOVE', newParentId: node('西镇党委').id })),
      await adminAt('甲县委'),
    )
    expect(plan).toMatchObject({ organisationsAffected: 3, blockers: [] })
    await applyDocument('甲县委', '大村党总支', { kind: 'MOVE', newParentId: node('西镇党委').id })
    const moved = pathUnder(node('西镇党委').path, node('大村党总支').id)
    expect((await events('大村党总支'))[0]).toMatchObject({
      type: 'organisations.organisation.moved',
      data: { oldPath: old, newPath: moved },
    })
    await inTransaction(async (ctx) => {
      expect(await findNode(ctx, node('上组党支部').id)).toMatchObject({ path: pathUnder(moved, node('上组党支部').id) })
      expect(await getOrganisationDetail(ctx, node('东镇党委'), undefined)).toMatchObject({ children: 0, below: 0 })
      expect(await getOrganisationDetail(ctx, node('西镇党委'), undefined)).toMatchObject({ children: 3, below: 5 })
      expect(await getOrganisationDetail(ctx, node('东镇党委'), '2026-03-30')).toMatchObject({ children: 1, below: 3 })
      expect((await getOrganisationDetail(ctx, node('上组党支部'), '2026-03-30')).trail.map((s) => s.name)).toEqual([
        '省委',
        '甲州委',
        '甲县委',
        '东镇党委',
        '大村党总支',
      ])
      expect((await getOrganisationDetail(ctx, node('上组党支部'), undefined)).trail.map((s) => s.name)).toEqual([
        '省委',
        '甲州委',
        '甲县委',
        '西镇党委',
        '大村党总支',
      ])
      expect((await listChildren(ctx, node('东镇党委').id, '2026-03-30')).map((row) => row.shortName)).toEqual(['大村党总支'])
      expect(await listChildren(ctx, node('东镇党委').id, undefined)).toEqual([])
      const { items } = await listChangeDocuments(ctx, node('西镇党委'), { limit: 10, voided: 'hidden' })
      // The list also includes changes to descendants.
      expect(items.map(({ organisationName }) => organisationName)).toEqual(['大村党总支', '学校党支部'])
    })
  })

  test.each([
    ['西镇党委', '大村党总支', '大村党总支属于西镇党委'],
    ['大村党总支', '西镇党委', '已隶属于'],
    ['西镇党委', '独村党支部', '不能设在党支部之下'],
  ])('of %s under %s is rejected with the reason', async (what, where, reason) => {
    const error = await captureError(applyDocument('省委', what, { kind: 'MOVE', newParentId: node(where).id }))
    expect(error.code).toBe('CHANGE_NOT_POSSIBLE')
    expect(error.sentence.zh).toContain(reason)
  })

  test("cannot take effect before the new parent's own last move", async () => {
    const under = { kind: 'MOVE', newParentId: node('大村党总支').id } as const
    const error = await captureError(applyDocument('省委', '独村党支部', under, { decidedOn: '2026-03-01', effectiveOn: '2026-03-30' }))
    expect(error.sentence.zh).toContain('已有自2026年3月31日起生效的记录')
  })

  test("to a parent outside the caller's scope returns NOT_FOUND", async () => {
    expect((await captureError(applyDocument('甲州委', '独村党支部', { kind: 'MOVE', newParentId: node('南镇党委').id }))).code).toBe(
      'NOT_FOUND',
    )
    expect((await captureError(applyDocument('甲州委', '独村党支部', { kind: 'MOVE', newParentId: randomUUID() }))).code).toBe('NOT_FOUND')
  })

  test('means that the former superior can no longer change the organisation through a cached node', async () => {
    expect((await captureError(applyDocument('东镇党委', '上组党支部', { kind: 'DISSOLVE' }))).code).toBe('NOT_FOUND')
  })
})

describe('a document', () => {
  test('preview reports a reused number, a name taken by a sibling, and the need for a second approver', async () => {
    const change = { kind: 'RENAME', name: '西镇中心学校党支部', shortName: '中心学校党支部' } as const
    const preview = await inTransaction(
      (ctx) => previewChangeDocument(ctx, node('独村党支部'), document(change)),
      await adminAt('西镇党委'),
    )
    expect(preview.effects.map(({ zh }) => zh).join('')).toContain(
      '文号金组发〔2026〕3号已使用：大村党总支（2026-03-31）、学校党支部（2026-03-31）',
    )
    expect(preview.blockers.map(({ zh }) => zh)).toEqual(['同一上级已下设中心学校党支部，请修改简称。'])
    // `takesTwo`: the change needs a second person's approval.
    expect(preview.takesTwo).toBe(true)
  })

  test('cannot be entered before its effective day', async () => {
    const error = await captureError(applyDocument('省委', '独村党支部', { kind: 'DISSOLVE' }, { effectiveOn: '2026-04-01' }))
    expect(error.sentence.zh).toContain('请于当日或之后录入')
  })

  test('cannot take effect before the latest recorded change or its own decision date', async () => {
    const early = { decidedOn: '2026-03-01', effectiveOn: '2026-03-02' }
    expect(
      (await captureError(applyDocument('省委', '大村党总支', { kind: 'MOVE', newParentId: node('东镇党委').id }, early))).sentence.zh,
    ).toContain('已有自2026年3月31日起生效的记录')
    expect(
      (await captureError(applyDocument('省委', '独村党支部', { kind: 'DISSOLVE' }, { ...early, decidedOn: '2026-03-03' }))).sentence.zh,
    ).toContain('晚于生效日期')
  })
})

describe('members', () => {
  test('are split off to a new sibling branch', async () => {
    members.set(node('独村党支部').id, 9)
    const newId = randomUUID()
    const memberIds = [randomUUID(), randomUUID(), randomUUID()]
    await applyDocument('西镇党委', '独村党支部', { kind: 'SPLIT', newId, name: '西镇新寨党支部', shortName: '新寨党支部', memberIds })
    const [split] = await events('独村党支部')
    expect(split).toMatchObject({
      type: 'organisations.organisation.split',
      data: { newId, newPath: pathUnder(node('西镇党委').path, newId), memberIds },
    })
    expect(
      (await inTransaction(async (ctx) => getOrganisationDetail(ctx, await currentNode(ctx, newId), undefined))).trail.at(-1)?.name,
    ).toBe('西镇党委')
  })

  test('block the dissolution of their branch, but not a merger within the county', async () => {
    expect((await captureError(applyDocument('西镇党委', '独村党支部', { kind: 'DISSOLVE' }))).sentence.zh).toContain('仍有9名党员')
    expect((await captureError(applyDocument('西镇党委', '大村党总支', { kind: 'DISSOLVE' }))).sentence.zh).toContain(
      '仍有2个直接下级党组织',
    )
    expect((await captureError(applyDocument('省委', '独村党支部', { kind: 'MERGE', into: node('南村党支部').id }))).sentence.zh).toContain(
      '不在同一县',
    )
    await applyDocument('西镇党委', '独村党支部', { kind: 'MERGE', into: node('学校党支部').id })
    expect((await events('独村党支部')).at(-1)).toMatchObject({
      type: 'organisations.organisation.merged',
      data: { into: node('学校党支部').id, intoPath: node('学校党支部').path },
    })
    const [ended, before] = await inTransaction(
      async (ctx) =>
        [
          await getOrganisationDetail(ctx, node('独村党支部'), undefined),
          await getOrganisationDetail(ctx, node('独村党支部'), '2026-03-30'),
        ] as const,
    )
    expect([ended.dissolvedOn, before.dissolvedOn]).toEqual(['2026-03-31', null])
    expect(
      (await captureError(applyDocument('西镇党委', '独村党支部', { kind: 'RENAME', name: '甲', shortName: '甲' }))).sentence.zh,
    ).toContain('已撤销')
  })
})

describe('exceptions and terms', () => {
  test('an exception is approved by the superior, never by the organisation itself', async () => {
    const change: ChangeDocument['change'] = { kind: 'EXCEPTION', ruleId: 'ORG-BRANCH-MIN', reason: '边境一线', until: '2027-03-31' }
    expect((await captureError(applyDocument('上组党支部', '上组党支部', change))).sentence.zh).toContain('由上级党组织批准')
    expect((await applyDocument('西镇党委', '上组党支部', change)).change).toEqual(change)
  })

  test('a term can have only one secretary', async () => {
    const seat = { role: '书记', memberId: randomUUID(), name: '王秀英', from: '2026-03-31', until: null, source: 'ELECTED' } as const
    const term = { seq: 1, startOn: '2026-03-31', nominalEndOn: '2031-03-31', extendedTo: null, seats: [seat] }
    expect(
      (
        await captureError(
          applyDocument('西镇党委', '上组党支部', { kind: 'TERM', term: { ...term, seats: [seat, { ...seat, memberId: randomUUID() }] } }),
        )
      ).sentence.zh,
    ).toContain('只能有一名书记')
    await applyDocument('西镇党委', '上组党支部', { kind: 'TERM', term })
    expect(await inTransaction((ctx) => seatsOf(ctx, [node('上组党支部').id]))).toMatchObject([{ role: '书记', name: '王秀英' }])
    const { startOn, nominalEndOn } = term
    expect(await inTransaction((ctx) => getOrganisationDetail(ctx, node('上组党支部'), undefined))).toMatchObject({
      term: { startOn, nominalEndOn, extendedTo: null },
    })
  })
})

test('after founding a branch and all earlier changes, paths and counters match the tree', async () => {
  const newId = randomUUID()
  // The last code has an invalid check digit, like some real ones. It is stored as printed on the licence.
  const codes = ['91350100M000100Y43', '91110000101623741K', '115300000000000020', '91350100M000100Y44']
  const units = codes.map((creditCode, n) => ({ name: `第${n + 1}茶厂`, creditCode }))
  await applyDocument('甲县委', '东镇党委', {
    kind: 'CREATE',
    newId,
    parentId: node('东镇党委').id,
    name: '东镇茶厂联合党支部',
    shortName: '茶厂联合党支部',
    organisationKind: 'JOINT_BRANCH',
    sector: 'PRIVATE',
    units,
    contactName: '',
    contactPhone: '',
  })
  await inTransaction(async (ctx) => {
    expect(await getOrganisationDetail(ctx, await currentNode(ctx, newId), undefined)).toMatchObject({
      unitSituation: 'JOINT',
      units,
      county: '532530',
      nameFull: '中共东镇茶厂联合支部委员会',
    })
    const counters = sql<{ id: string }>`select id, children, below from organisations.organisation order by id`
    const stored = await ctx.query(counters)
    await recountAll(ctx)
    expect(await ctx.query(counters)).toEqual(stored)
    const rowsWithWrongPath = await ctx.query(sql`
      select o.id from organisations.organisation o left join organisations.organisation p on p.id = o.parent_id
      where o.path <> coalesce(p.path, '') || right(o.id::text, 8) || '/'`)
    expect(rowsWithWrongPath).toEqual([])
    const disagreeing = await ctx.query(sql`
      select o.id from organisations.organisation o left join organisations.affiliation a on a.organisation_id = o.id and a.valid_to is null
      where (o.dissolved_on is null) is distinct from (a.path is not null) or (a.path <> o.path) or a.parent_id is distinct from o.parent_id and o.dissolved_on is null`)
    expect(disagreeing).toEqual([])
  })
})
