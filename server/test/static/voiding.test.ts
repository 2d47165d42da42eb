/** Checks that every procedure says how a wrong step is corrected, and that voiding a step leaves nothing behind. */
import { expect, test } from 'vitest'
import { caseStepsHook, type StepHooks } from '#modules/core/cases'
import { findVoidingRemedy, kindOf, list, type Procedure } from '#procedures'
import { procedures } from '#procedures/definitions'
import { intranetProcedures } from '#procedures/intranet'
import { intranetModules } from '../../intranet.ts'
import { modules } from '../../modules.ts'

const definitions: readonly Procedure<unknown>[] = [...procedures, ...intranetProcedures]

const listVoidableSteps = (defined: Procedure<unknown>) =>
  Object.entries(defined.steps).filter(
    ([name, { by }]) => findVoidingRemedy(defined, name) === undefined && list(by).some((side) => defined.sides[side] !== 'machine'),
  )

test('every procedure declares which steps can be voided, or what to do instead', () => {
  expect(definitions.filter(({ voiding }) => voiding === undefined).map(({ code }) => code)).toEqual([])
})

test('a procedure with a hook that runs after its steps can take that back, or keeps those steps from being voided', () => {
  const hooks = new Map(
    [...modules, ...intranetModules].flatMap(({ hooks: implemented = [] }) =>
      implemented.flatMap(({ hook, key, value }) => (hook === caseStepsHook ? [[key, value as Partial<StepHooks>] as const] : [])),
    ),
  )
  const uncovered = definitions.filter((defined) => {
    const { moved, stepsVoided } = hooks.get(kindOf(defined.code)) ?? {}
    return moved && !stepsVoided && listVoidableSteps(defined).length > 0
  })
  expect(uncovered.map(({ code }) => code)).toEqual([])
})

test('a step that acts on another case, a register or a limited number of places cannot be voided', () => {
  const followed = definitions.flatMap(({ steps, forms }) =>
    Object.values(steps).flatMap(({ follows = '' }) => {
      const [field = '', step] = follows.split('.')
      const { among } = Object.values(forms).find((form) => field in form)?.[field] ?? {}
      return among !== undefined && 'shown' in among ? [`${among.shown}.${step}`] : []
    }),
  )
  const unsafe = definitions.flatMap((defined) => {
    const hasPlaces = Object.values(defined.steps).some(({ room }) => room !== undefined)
    return listVoidableSteps(defined)
      .filter(
        ([name, { moves, signs, recuses }]) => hasPlaces || (moves ?? signs ?? recuses) || followed.includes(`${defined.code}.${name}`),
      )
      .map(([name]) => `${defined.code}.${name}`)
  })
  expect(unsafe).toEqual([])
})
