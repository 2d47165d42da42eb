/** Transfers (组织关系转接): step hooks for the three procedures in procedures/membership/transfer*.ts. */
import { caseStepsHook } from '#modules/core/cases'
import * as contract from '#contract/membership/transfers'
import { handle, handleReading, type Module } from '#platform'
import { ofComing } from './inbound.ts'
import { fileOf, takeFile } from './files.ts'
import { followOthers, look } from './projections.ts'
import { ofGoing } from './outbound.ts'
import { proposalsFor, proposedTasks } from './proposals.ts'
import { listAt, stuckTasks } from './inTransit.ts'
import { reportingTasks } from './reporting.ts'
import { tables } from './tables.ts'
import { ofWhole } from './organisationTransfer.ts'

export const transfers: Module = {
  name: 'transfers',
  tables,
  handlers: (services) => [
    handleReading(contract.listTransfers, services, (ctx, { node }) => listAt(ctx, services, node)),
    handle(contract.listProposals, async (ctx) => ({
      items: (await proposalsFor(ctx)).map(({ since: _since, isTalkedOver: _talked, ...proposal }) => proposal),
    })),
    handle(contract.getTransferFile, async (ctx, { node, params, answer }) => {
      const { text, name } = await fileOf(ctx, services, node, params.caseId)
      answer.bytes(Buffer.from(text), 'application/jose', name)
    }),
    handle(contract.importTransferFile, async (ctx, { node, body }) => ({ caseId: await takeFile(ctx, services, node, body.file) })),
  ],
  hooks: [
    caseStepsHook.implement('transfer', ofGoing),
    caseStepsHook.implement('transfer-in', ofComing),
    caseStepsHook.implement('transfer-whole', ofWhole),
  ],
  projections: [followOthers],
  jobs: (services) => [look(services)],
  tasks: async (ctx) => (ctx.caller.post === null ? [...(await reportingTasks(ctx)), ...(await proposedTasks(ctx))] : stuckTasks(ctx)),
}
