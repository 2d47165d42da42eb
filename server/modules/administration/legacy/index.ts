/** Deprecated adapters for programs written against release 0.1.0. They store nothing and call the current operations. */
import { castMyBallot } from '#contract/legacy/reviews'
import { domainError, handle, type Module } from '#platform'
import { commitmentRoutes } from './commitments.ts'
import { adaptHandlers } from './fields.ts'
import { passRoutes } from './passes.ts'

const refuseBallot = handle(castMyBallot, () => {
  throw domainError(
    'REPLACED',
    '该投票方式会暴露投票人，已停用。请刷新页面后重新投票；对接程序请改用 reviews.putMyToken 和 reviews.putBallot。',
    'This way of voting reveals the voter. Reload the page and vote again; programs use reviews.putMyToken and reviews.putBallot.',
  )
})

export const legacy: Module = {
  name: 'legacy',
  tables: [],
  handlers: (services) => [...commitmentRoutes(services), ...passRoutes(services), refuseBallot],
  adaptHandlers,
}
