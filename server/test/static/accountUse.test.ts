/** Work must not wait for a suspended account, so modules find its recipients with `isUsablePostSql` or `listPostHolders`. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { filesBelow } from './importGraph.ts'

/** The files that ask who holds a post, whether or not the holder can act, by reason. */
const exceptions: Readonly<Record<string, readonly string[]>> = {
  'manages accounts and posts': [
    'administration/activation/people.ts',
    'administration/setup/checklist.ts',
    'administration/setup/checks.ts',
    'data/selfcheck/controls/access.ts',
    'portal/identity/handOver.ts',
    'portal/identity/staff/accounts.ts',
    'portal/identity/staff/disuse.ts',
    'portal/identity/staff/policy.ts',
    'portal/identity/staff/signIn.ts',
  ],
  'names the holder': ['administration/forms/respondents.ts', 'party-life/meetings/guests.ts', 'public-services/stations/station.ts'],
  'a suspension must not lift the two-person rule': ['intranet/cadres/approvals.ts'],
  'a key stays valid while its head holds the post': ['public-services/partners/partners.ts'],
}

const folder = fileURLToPath(new URL('../../modules', import.meta.url))
const decidesItself = /isCurrentPostSql|suspended_at|platform\.post[^`]+from_day <= platform\.today\(\)/

test('only the listed files ask for current posts or suspensions themselves', () => {
  const sources = filesBelow(folder, '.').filter((file) => file.endsWith('.ts') && !/\.test\.ts$|\/demo\//.test(file))
  const found = sources.filter((file) => decidesItself.test(readFileSync(join(folder, file), 'utf8')))
  expect(found.toSorted()).toEqual(Object.values(exceptions).flat().toSorted())
})
