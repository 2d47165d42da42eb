import { readFileSync } from 'node:fs'
import { expect, test } from 'vitest'

const read = (name: string) => JSON.parse(readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8'))

// `npm ci` skips a package that only the lock file names. start.mjs then finds it missing, and installs everything again on every start.
test.each(['dependencies', 'devDependencies', 'optionalDependencies'])('the lock file lists the same %s as package.json', (kind) => {
  expect(read('package-lock.json').packages[''][kind]).toEqual(read('package.json')[kind])
})
