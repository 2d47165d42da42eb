/**
 * Checks that every user-visible enum value has its labels exactly once, in the contract.
 *
 * These tests fail for an inline enum in an operation, an empty label, Chinese in an English label, the labels of leaveReasons copied into
 * a page, and a table of gathering kinds in a module.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { z } from 'zod'
import { floatActions, floatStates } from '#rules'
import { operations } from './index.ts'
import { innerOperations } from './intranet.ts'
import { gatheringStates } from './party-life/meetings.ts'
import type { Vocabulary } from './vocabulary.ts'

const projectRoot = fileURLToPath(new URL('..', import.meta.url))
const isVocabulary = (value: unknown): value is Vocabulary => Array.isArray(value) && 'words' in value

const files = readdirSync(join(projectRoot, 'contract'), { recursive: true, encoding: 'utf8' }).filter((file) =>
  /(?<!\.test)\.ts$/.test(file),
)
const exported = await Promise.all(files.map((file) => import(join(projectRoot, 'contract', file)) as Promise<object>))
const vocabularies = new Map(
  exported.flatMap((file) => Object.entries(file).filter((entry): entry is [string, Vocabulary] => isVocabulary(entry[1]))),
)

/** Enums that need no vocabulary: pages word them in context, or only programs read them. */
const unlabelledEnums: readonly (readonly string[])[] = [
  [...floatStates, 'TRANSFERRED'],
  [...floatActions, 'TRANSFER'],
  ['CERTIFICATE', 'TRANSFER'],
  ['OPEN', 'CLOSED'],
  ['OPEN', 'DONE', 'VERIFIED'],
  [...gatheringStates, 'BEGUN'],
  ['CODE', 'ONLINE'],
  ['HOST', 'RECORDER'],
  ['TIMES', 'OVERLAP', 'TEXT', 'PHOTO', 'HEADS', 'PARTS', 'LINES'],
  ['COMMITTEE', 'COMMITTEE_MEMBER', 'MEMBERS'],
  ['PHONE', 'PAPER'],
  ['PHONE', 'FAMILY', 'HOST', 'VISIT', 'TALK'],
  ['ISSUE', 'CERTIFY', 'RENEW', 'NAME_CONTACT', 'ARRIVE', 'CONTACT', 'RETURN', 'TRANSFER', 'ASSIGN', 'RING', 'ANSWER'],
  ['OUT', 'IN'],
  ['PHONE_CHANGED', 'HOLDS_POST'],
  ['HOME', 'HOST', 'OPEN'],
  ['ISSUER', 'ROOT', 'PARTNER'],
  ['STANDS', 'CORRECTED'],
  ['MET_AT_HOME', 'MET_AT_HOST', 'EXCUSED', 'OPEN', 'NOT_YET'],
  ['PDF', 'ZIP', 'EXCEL'],
  ['RUNNING', 'OPEN', 'LOCKING', 'LOCKED'],
  ['WAITING', 'WORKING', 'READY', 'FAILED'],
  ['MINE', 'THEIRS'],
  ['LEAD', 'PINNED', 'LOCAL'],
  ['NONE', 'OPEN', 'CAST'],
  ['OPEN', 'ENDED', 'REMOVED'],
  ['RINGING', 'ANSWERED', 'DECLINED', 'MISSED'],
  ['MEETING', 'COMMITTEE'],
  ['FIRST', 'TIE', 'OPEN'],
  ['NONE', 'AWAY', 'HERE'],
  ['OPEN', 'FIXED'],
  ['OPEN', 'GIVEN', 'OVER', 'NOT_HERE', 'NONE'],
  ['GOVERNMENT', 'DEPARTMENT', 'SERVICE_CENTRE', 'STATION'],
  ['PROVINCE', 'PREFECTURE', 'COUNTY', 'TOWNSHIP', 'VILLAGE'],
]

/** Yields the path and values of each enum inside a schema. */
function* findEnums(schema: unknown, path: string, seen: Set<unknown>): Generator<[path: string, values: string[]]> {
  if (typeof schema !== 'object' || schema === null || seen.has(schema)) return
  seen.add(schema)
  if (schema instanceof z.ZodEnum) yield [path, schema.options.map(String)]
  const inner = schema instanceof z.ZodType ? schema.def : schema
  for (const [name, value] of Object.entries(inner))
    yield* findEnums(value, /^(shape|element|innerType|options)$/.test(name) ? path : `${path}.${name}`, seen)
}

test('every enum of the contract is a vocabulary', () => {
  const seen = new Set<unknown>()
  const enums = [...operations, ...innerOperations].flatMap(({ id, params, query, body, returns }) => [
    ...findEnums({ params, query, body, returns }, id, seen),
  ])
  expect(enums.length).toBeGreaterThan(60)
  const known = [...vocabularies.values(), ...unlabelledEnums]
  const violations = enums.filter(
    ([path, values]) =>
      values.some((value) => /^[A-Z_]+$/.test(value)) &&
      !known.some(
        (list) =>
          values.every((value) => list.includes(value)) ||
          // A filter may add a value that represents several others.
          (path.endsWith('.query') || path.includes('.query.') ? list.every((value) => values.includes(value)) : false),
      ),
  )
  expect(violations).toEqual([])
})

test('every enum value has a Chinese and an English label', () => {
  expect(vocabularies.size).toBeGreaterThan(40)
  const violations = [...vocabularies].flatMap(([name, { words }]) =>
    Object.entries(words)
      .filter(([, { zh, en }]) => !/\p{Script=Han}/u.test(zh) || !/^[^\p{Script=Han}]+$/u.test(en))
      .map(([value]) => `${name}.${value}`),
  )
  expect(violations).toEqual([])
})

test('no other source file duplicates the labels of a vocabulary', () => {
  const sources = ['rules', 'server', 'web', 'procedures']
    .flatMap((part) => readdirSync(join(projectRoot, part), { recursive: true, encoding: 'utf8' }).map((path) => join(part, path)))
    .filter(
      (path) =>
        /\.(tsx?|json)$/.test(path) &&
        // The catalogue asks for a child's sex and must not import the intranet's labels.
        !['rules/party-life/gatheringKinds.ts', 'rules/membership/dues.ts', 'procedures/services/catalogue/questions.ts'].includes(path) &&
        !/\.test\.|\/(dist|e2e|node_modules)\//.test(path),
    )
  expect(sources.length).toBeGreaterThan(500)
  const violations = sources.flatMap((path) => {
    const text = readFileSync(join(projectRoot, path), 'utf8')
    const labels = [...text.matchAll(/(?<![\w.])["']?([A-Z][A-Z_]+)["']?: (?:\{ zh: )?["']([^"']+)["']/g)].map(
      ([, value, word]) => `${value} ${word}`,
    )
    return [...vocabularies].flatMap(([name, { words }]) => {
      const duplicates = labels.filter((each) =>
        Object.entries(words).some(([value, { zh, en }]) => each === `${value} ${zh}` || each === `${value} ${en}`),
      )
      return new Set(duplicates).size > 1 ? [`${path} duplicates the labels of ${name}: ${duplicates.slice(0, 2).join(', ')}`] : []
    })
  })
  expect(violations).toEqual([])
})
