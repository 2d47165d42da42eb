/** Checks that what a departure or a death ends can be undone or is offered back. */
import { expect, test } from 'vitest'
import { consequenceHook } from '#platform'
import { modules } from '../../modules.ts'

/** The references with an `end` rule that record no consequence under their own table, with the reason. */
const exemptions: Readonly<Record<string, string>> = {
  'cases.concerned.member_id': 'recorded under cases.case',
  'meetings.attendance.member_id': 'counted again from the corrected history',
  'platform.agreement.account_id': 'the requester is told, and asks again',
}

test('each rule that ends records after a departure or a death has a kind of consequence, or a reason', () => {
  const kinds = modules.flatMap(({ hooks = [] }) => hooks.flatMap(({ hook, key }) => (hook === consequenceHook ? [key] : [])))
  const ending = modules
    .flatMap(({ tables, references = [] }) => [...tables, ...references])
    .flatMap(({ table, references = {} }) =>
      Object.entries(references).flatMap(([column, { rules }]) =>
        rules.some(({ on, policy }) => (on === 'left' || on === 'died') && policy === 'end') ? [{ table, column }] : [],
      ),
    )
  const uncovered = ending.filter(({ table }) => !kinds.some((kind) => kind === table || kind.startsWith(`${table}.`)))
  expect([...new Set(uncovered.map(({ table, column }) => `${table}.${column}`))].toSorted()).toEqual(Object.keys(exemptions).toSorted())
})
