/** A person's rights over their data (个人信息权利): the download, requests, erasure and its journal. */
import * as contract from '#contract/portal/privacy'
import { caseErasedHook } from '#modules/core/cases'
import { excel, handlePaper } from '#modules/portal/papers'
import { handle, lazySeed, type Module, writeXlsx } from '#platform'
import { dayOf } from '#rules'
import { readPersonalData } from './exportData.ts'
import { answerRequest, listHandledRequests, listRequestTasks } from './handling.ts'
import { erasureKinds, recordErasure, writeJournalJob } from './journal.ts'
import { eraseKeptCasesJob } from './keptCases.ts'
import { listOwnFiles } from './ownFiles.ts'
import { cancelRequest, listOwnRequests, putRequest } from './requests.ts'
import { requestReferences } from './offices.ts'

export { formRepliesHook } from './formReplies.ts'
export { countPrivacyRequests } from './handling.ts'
export { type JournalEntry, parseJournal } from './journal.ts'
export { reapplyErasures } from './reapply.ts'

export const privacy: Module = {
  name: 'privacy',
  tables: [
    {
      table: 'privacy.request',
      placement: 'local',
      open: 'ids and encrypted texts; read by applicants, who may have no post',
      values: { kind: contract.privacyRequestKinds, state: contract.privacyRequestStates, category: contract.erasableCategories },
      sealed: [{ column: 'details_sealed' }, { column: 'reply_sealed' }],
      references: requestReferences,
    },
    { table: 'privacy.erasure', placement: 'local', open: 'ids only', values: { kind: erasureKinds } },
  ],
  handlers: (services) => [
    handlePaper(contract.exportMyData, async (ctx) => {
      const sheets = await readPersonalData(ctx, services)
      const title = ctx.caller.language === 'zh' ? '个人信息' : 'personal-data'
      return async () => ({ content: await writeXlsx(sheets), mediaType: excel, name: `${title}-${dayOf(ctx.now)}.xlsx` })
    }),
    handle(contract.listMyFiles, (ctx, { query }) => listOwnFiles(ctx, services, query)),
    handle(contract.listMyPrivacyRequests, (ctx, { query }) => listOwnRequests(ctx, services, query)),
    handle(contract.putPrivacyRequest, (ctx, { params, body }) => putRequest(ctx, services, params.requestId, body)),
    handle(contract.cancelPrivacyRequest, (ctx, { params }) => cancelRequest(ctx, services, params.requestId)),
    handle(contract.listPrivacyRequests, (ctx, { query }) => listHandledRequests(ctx, services, query)),
    handle(contract.answerPrivacyRequest, (ctx, { params, body }) => answerRequest(ctx, services, params.requestId, body)),
  ],
  hooks: [caseErasedHook.implement((ctx, id) => recordErasure(ctx, { id, kind: 'CASE', targetId: id, category: null }))],
  tasks: listRequestTasks,
  jobs: (services) => [writeJournalJob(services), eraseKeptCasesJob(services)],
  seedHistory: lazySeed(async () => (await import('./demo/history.ts')).seedHistory),
}
