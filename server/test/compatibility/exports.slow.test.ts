/** Programs written against a release keep working: its exports still exist. */
import { execFileSync } from 'node:child_process'
import { expect, test } from 'vitest'
import { releases } from './releases.ts'

// In a child process, so that Node resolves the names as it does for an outside program. One process loads the code once for all releases.
test('every # import of every release has its exports', { timeout: 170_000 }, () => {
  const input = `for (const [release, exports] of ${JSON.stringify(releases.map(({ name, released }) => [name, released.exports]))})
    for (const [from, names] of Object.entries(exports)) {
      const exported = await import(from)
      for (const name of names) if (!(name in exported)) console.log(release, from, name)
    }`
  for (const { released } of releases) expect(released.exports['#platform']).toContain('openHouse')
  const missing = releases.flatMap(({ name, known }) =>
    Object.entries(known.exports).flatMap(([from, names]) => names.map((each) => `${name} ${from} ${each}\n`)),
  )
  const options = { input, cwd: import.meta.dirname, encoding: 'utf8', timeout: 160_000 } as const
  expect(execFileSync(process.execPath, ['--input-type=module'], options)).toBe(missing.join(''))
})
