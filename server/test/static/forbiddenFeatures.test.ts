/**
 * Features that the product must never have: points, rankings, check-in streaks, online time, install rates, location trails, face
 * recognition, household dossiers and likes. Searches for their terms in tables, columns, the API contract, events and UI texts.
 *
 * A column `score_total`, a field `ranking`, a text key `streakDays` or a text with 积分 fails these tests. `surface`, `interface`,
 * `pointer` and `starred` do not.
 */
import { globSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { operations as outer } from '#contract'
import { innerOperations } from '#contract/intranet'
import { filesBelow } from './importGraph.ts'

const operations = [...outer, ...innerOperations]
const projectRoot = fileURLToPath(new URL('../../..', import.meta.url))

/** Matched as whole words after names are split. An entry with spaces matches consecutive words. */
const forbiddenWords = [
  'points',
  'point',
  'score',
  'scores',
  'rank',
  'ranks',
  'ranking',
  'rankings',
  'ranked',
  'leaderboard',
  'badge',
  'badges',
  'medal',
  'medals',
  'level up',
  'streak',
  'streaks',
  'daily check in',
  'check in days',
  'online time',
  'online minutes',
  'online seconds',
  'time spent',
  'dwell',
  'install rate',
  'login rate',
  'log in rate',
  'login count',
  'logins',
  'activation rate',
  'active users',
  'step count',
  'steps walked',
  'gps',
  'latitude',
  'longitude',
  'lat',
  'lng',
  'lon',
  'geolocation',
  'trail points',
  'track points',
  'location history',
  'face',
  'faces',
  'face id',
  'facial',
  'biometric',
  'voiceprint',
  'dossier',
  'household',
  'like count',
  'likes',
  'social credit',
  'credit score',
]
const forbiddenChineseTerms = /积分|排名|排行|打卡|在线时长|登录率|安装率|日活|步数|轨迹|人脸|刷脸|点赞|信用分|考核分数排/

/** Does this text mention a forbidden feature without a negation? */
const mentionsForbiddenFeature = (text: string): boolean => forbiddenChineseTerms.test(text) && !/没有|不|无/.test(text)

/** Exceptions where the word has another meaning, as `path › word`. */
const allowed = new Set<string>([
  // Here "face" means a front end: mobile, console or screen.
  'identity.demo_person.face › face',
  'identity.listDemoPeople › face',
  // GeoReport v2 uses `lat` for the location of a reported problem, never of a person.
  ...['postRequest', 'listRequests', 'getRequest', 'getRequestAsList'].map((name) => `partners.${name} › lat`),
  ...['zh', 'en'].flatMap((language) => ['mobile', 'console', 'screen'].map((face) => `i18n/${language}/shared.json.face.${face} › face`)),
])

function splitWords(name: string): string {
  return name
    .replace(/([a-z0-9])([A-Z])/g, '$1 $2')
    .replace(/([A-Z]+)([A-Z][a-z])/g, '$1 $2')
    .split(/[^A-Za-z]+/)
    .join(' ')
    .toLowerCase()
}

/** The forbidden words in a name. */
function findForbiddenWords(name: string): string[] {
  const words = ` ${splitWords(name)} `
  return forbiddenWords.filter((word) => words.includes(` ${word} `))
}

/** The yearly assessment gives scores and points to units (docs/adr/0041-assessment.md). Scores of persons and ranks stay forbidden. */
const unitScoreExceptions =
  /^(assessments\.|(zh|en)\/(schemes?|sessions|results)\.json)(?!.*(secretary|voter|apprais|MyWords|Comment)).* › (scores?|points)$/i

const findViolations = (names: Iterable<readonly [where: string, name: string]>): string[] =>
  [...names]
    .flatMap(([where, name]) => findForbiddenWords(name).map((word) => `${where} › ${word}`))
    .filter((finding) => !allowed.has(finding) && !unitScoreExceptions.test(finding))

test('no table or column name contains a forbidden term', () => {
  // dictionary.test.ts checks that the dictionary matches the database.
  const names = readFileSync(join(projectRoot, 'docs/data-dictionary.md'), 'utf8')
    .split('\n## ')
    .slice(1)
    .flatMap((table) => {
      const name = table.slice(0, table.indexOf('\n'))
      return [name, ...[...table.matchAll(/^\| `(\w+)`/gm)].map(([, column]) => `${name}.${column}`)]
    })
  expect(names.length).toBeGreaterThan(250)
  expect(findViolations(names.map((name) => [name, name]))).toEqual([])
})

function* keysOf(schema: unknown): Generator<string> {
  if (typeof schema !== 'object' || schema === null) return
  for (const [key, inner] of Object.entries(schema)) {
    if (key === 'properties' && typeof inner === 'object' && inner !== null) yield* Object.keys(inner)
    if (key === 'enum' && Array.isArray(inner)) for (const value of inner) yield String(value)
    yield* keysOf(inner)
  }
}

test('no operation, request or response contains a forbidden term', () => {
  const names = operations.flatMap((operation) => {
    const schemas = [operation.params, operation.query, operation.body, operation.returns].filter((schema) => schema !== undefined)
    const keys = schemas.flatMap((schema) => [...keysOf(z.toJSONSchema(schema, { unrepresentable: 'any' }))])
    return [...keys, operation.id, operation.path].map((name) => [operation.id, name] as const)
  })
  expect(names.length).toBeGreaterThan(700)
  expect(findViolations(names)).toEqual([])
})

test('no event type contains a forbidden term', () => {
  const types = filesBelow(projectRoot, 'server/modules').flatMap((path) =>
    [...readFileSync(join(projectRoot, path), 'utf8').matchAll(/'([a-z]+\.[a-z]+\.[a-zA-Z]+)'/g)].map(
      (match) => [path, match[1] ?? ''] as const,
    ),
  )
  expect(types.length).toBeGreaterThan(15)
  expect(findViolations(types)).toEqual([])
})

test('no UI text or text key contains a forbidden term', () => {
  const entries = [join(projectRoot, 'web/shared'), join(projectRoot, 'web/intranet/i18n')].flatMap((folder) =>
    readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => /\b(zh|en)\b.*json$/.test(file))
      .flatMap((file) => [...textsOf(JSON.parse(readFileSync(join(folder, file), 'utf8')), file)]),
  )
  expect(entries.length).toBeGreaterThan(100)
  expect(findViolations(entries.map(([key]) => [key, key.slice(key.indexOf('json') + 5)]))).toEqual([])
  expect(entries.filter(([, text]) => mentionsForbiddenFeature(text))).toEqual([])
  const menus = globSync('web/**/{manifest,areas}.ts', { cwd: projectRoot })
  expect(menus.length).toBeGreaterThan(40)
  expect(menus.filter((file) => mentionsForbiddenFeature(readFileSync(join(projectRoot, file), 'utf8')))).toEqual([])
})

function* textsOf(value: unknown, path: string): Generator<readonly [key: string, text: string]> {
  if (typeof value === 'string') yield [path, value]
  else if (typeof value === 'object' && value !== null)
    for (const [key, inner] of Object.entries(value)) yield* textsOf(inner, `${path}.${key}`)
}

test('forbidden terms match whole words only', () => {
  expect(['您的积分', '支部排名', '这里没有排名', '参加会议'].map(mentionsForbiddenFeature)).toEqual([true, true, false, false])
  expect(['surface', 'interface', 'pointer', 'starred', 'latest', 'likely', 'rankle'].flatMap(findForbiddenWords)).toEqual([])
  expect(['score_total', 'userRanking', 'streakDays', 'ONLINE_MINUTES', 'faceId', 'lat'].flatMap(findForbiddenWords)).toEqual([
    'score',
    'ranking',
    'streak',
    'online minutes',
    'face',
    'face id',
    'lat',
  ])
})
