/** A group inside a branch, for tests. */
import { randomUUID } from 'node:crypto'
import { putChange } from '#contract/directory/organisations'
import { findNode } from '#modules/directory/organisations'
import { type Node, sql } from '#platform'
import type { TestApp } from './app.ts'

/** Creates a group in a branch with a change document, and assigns members to it for their whole affiliation. */
export async function createTestGroup(testApp: TestApp, branch: Node, name: string, memberIds: readonly string[] = []): Promise<Node> {
  const newId = randomUUID()
  const change = {
    kind: 'CREATE',
    newId,
    parentId: branch.id,
    name,
    shortName: name,
    organisationKind: 'GROUP',
    sector: 'RURAL',
  } as const
  const admin = await testApp.signIn('COMMITTEE_ADMIN', branch)
  await admin.call(putChange, {
    params: { organisationId: branch.id, changeId: randomUUID() },
    body: { documentNo: '甲村支〔2020〕1号', decidedOn: '2020-01-01', effectiveOn: '2020-01-01', change },
  })
  return testApp.inside(async (ctx) => {
    for (const table of ['members.member', 'members.affiliation'])
      await ctx.query(sql`
        update ${sql.raw(table)} set group_id = ${newId} where ${sql.raw(table.endsWith('member') ? 'id' : 'member_id')} = any(${memberIds}::uuid[])`)
    const group = await findNode(ctx, newId)
    if (group === undefined) throw new Error('no group')
    return group
  })
}
