import { expect, onTestFinished, test } from 'vitest'
import { DomainError } from '#platform'
import { createTestApp } from '#test-app'
import { runCheckingRefusals } from './refusalCheck.ts'

test('tests report a handler that refuses a request after it has committed a change', async () => {
  const testApp = await createTestApp()
  onTestFinished(() => testApp.close())
  const node = testApp.node('甲村党支部')
  const attempt = runCheckingRefusals(
    async (within) => {
      await within(async (ctx) => ctx.happened('test.thing.changed', node, node.id))
      throw new DomainError('WRONG_STATE')
    },
    (work) => testApp.inside(work),
  )
  await expect(attempt).rejects.toThrow('after it had committed a change')
})
