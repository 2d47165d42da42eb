/** The users whose pages the day benchmark opens. */
import { hash, randomUUID } from 'node:crypto'
import type { Role } from '#contract/roles'
import { agencyId } from '#modules/directory/agencies'
import { type App, type Context, sql, transact, uuidFromHash } from '#platform'
import { Person } from '../../server/test/harness/person.ts'
import { centre, community } from '../reportData.ts'

export interface DayUser {
  name: string
  nodeId: string
  person: Person
}

/** Opens a session. The account and post are the same in every run. */
export async function signIn(app: App, ctx: Context, name: string, role: Role, nodeId: string): Promise<DayUser> {
  const { identity } = app.services
  const digest = hash('sha256', `${role} ${nodeId}`, 'buffer')
  const [postId, deviceId] = [uuidFromHash(digest), randomUUID()]
  const phone = `197${String(digest.readUInt32BE() % 1e8).padStart(8, '0')}`
  const accountId = await identity.ensureAccount(ctx, { id: postId, name: '杨志强', phone, subjectId: null })
  await identity.putPost(ctx, { id: postId, accountId, role, nodeId, from: '2020-01-01', until: null, grantedBy: null })
  const token = await identity.openSession(ctx, accountId, deviceId, 'bench')
  return { name, nodeId, person: new Person(app.http, { accountId, postId, memberId: null, token, deviceId }) }
}

/** Signs in the party's and the government's offices at three levels, and the three administrators. The counties are the largest. */
export const signInUsers = (app: App): Promise<DayUser[]> =>
  transact(app.jobsPool, async (ctx) => {
    const { top, county, branch } = await ctx.get(sql<{ top: string; county: string; branch: string }>`
      with largest as (select county from organisations.organisation group by 1 order by count(*) desc, 1 limit 1)
      select (select id from organisations.organisation where parent_id is null) as top,
        (select id from organisations.organisation join largest using (county) where kind = 'LOCAL_COMMITTEE') as county,
        (select id from organisations.organisation join largest using (county) where kind = 'BRANCH' order by area_code, short_name limit 1) as branch`)
    const posts: [name: string, Role, nodeId: string][] = [
      ['province', 'ORG_DEPARTMENT', top],
      ['county', 'ORG_DEPARTMENT', county],
      ['branch', 'BRANCH_SECRETARY', branch],
      ['provincial government', 'AGENCY_HEAD', agencyId('530000000000')],
      ['provincial service bureau', 'AGENCY_HEAD', agencyId('530000000000', 'ANY')],
      ['county service bureau', 'AGENCY_HEAD', centre],
      ['county department', 'CASE_OFFICER', agencyId(`${community.slice(0, 6)}000000`, 'CIVIL_AFFAIRS')],
      ['station', 'CASE_OFFICER', agencyId(community)],
      ['system administrator', 'SYSTEM_ADMIN', top],
      ['security administrator', 'SECURITY_ADMIN', top],
      ['auditor', 'AUDITOR', top],
    ]
    const users: DayUser[] = []
    for (const post of posts) users.push(await signIn(app, ctx, ...post))
    return users
  })
