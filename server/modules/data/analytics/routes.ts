import * as contract from '#contract/data/analytics'
import * as sharing from '#contract/data/sharing'
import { excel, fileName } from '#modules/portal/papers'
import { done, handle, handleInSteps, type RouteHandler, type Services } from '#platform'
import { deleteAnalysis, listAnalyses, pinAnalysis, putAnalysis } from './analyses.ts'
import { listCatalogue } from './catalogue/catalogue.ts'
import { writeCsv, writeWorkbook } from './exports.ts'
import { interpretText } from './interpret/interpret.ts'
import { findRecordList, getModel } from './model.ts'
import { answerQuestion } from './query/answer.ts'
import { authenticateKey, getPublished, isOpenData, listApiKeys, listPublished, putApiKey, revokeApiKey } from './sharing.ts'

/** A query uses two cores, and each holds one of Node's four pool threads while it runs. */
const queryLimit = { atOnce: 2, mostWaiting: 200 }
export const exportLimit = { atOnce: 1, mostWaiting: 20 }

export const routes = ({ dataDir, files }: Services): RouteHandler[] => [
  handle(contract.getModel, (ctx, { node }) => getModel(ctx, node)),
  handleInSteps(
    contract.answerQuestion,
    ({ node, body: { question, isPublic } }, within) => answerQuestion({ within, dataDir, files, node, isPublic }, question),
    queryLimit,
  ),
  handleInSteps(
    contract.exportAnswer,
    async ({ node, body, answer: response, caller: { language } }, within) => {
      const answer = await answerQuestion({ within, dataDir, files, node }, body.question)
      const title = body.title ?? answer.title[language]
      response.bytes(await writeWorkbook(answer, title, language), excel, fileName([title], 'xlsx'))
      await within(async (ctx) =>
        ctx.audit({ operation: contract.exportAnswer.id, county: node.county, subjectId: node.id, rows: answer.rows.length }),
      )
    },
    exportLimit,
  ),
  handle(contract.interpretText, (ctx, { node, body }) => interpretText(ctx, node, body.text), queryLimit),
  handle(contract.locateRecords, (ctx, { node, body }) => findRecordList(ctx, node, body.question)),
  handle(contract.listAnalyses, async (ctx, { query }) => ({ items: await listAnalyses(ctx, query) })),
  handle(contract.putAnalysis, (ctx, { params, body }) => putAnalysis(ctx, params.analysisId, body)),
  handle(contract.deleteAnalysis, (ctx, { params }) => done(deleteAnalysis(ctx, params.analysisId))),
  handle(contract.pinAnalysis, (ctx, { params, body }) => done(pinAnalysis(ctx, params.analysisId, body))),
  handle(contract.listCatalogue, async (ctx) => ({ items: await listCatalogue(ctx) })),

  handle(sharing.listApiKeys, async (ctx, { node }) => ({ items: await listApiKeys(ctx, node) })),
  handle(sharing.putApiKey, async (ctx, { node, params, body }) => ({ key: await putApiKey(ctx, node, params.keyId, body) })),
  handle(sharing.revokeApiKey, (ctx, { node, params }) => done(revokeApiKey(ctx, node, params.keyId))),
  handle(sharing.listSharedDatasets, async (ctx) => ({ items: await listPublished(ctx, (await authenticateKey(ctx)).readable) })),
  handleInSteps(
    sharing.getSharedDataset,
    async ({ params }, within) => {
      const { title, question, node } = await within(async (ctx) => {
        const { keyId, readable } = await authenticateKey(ctx)
        const published = await getPublished(ctx, readable, params.analysisId)
        ctx.audit({ operation: sharing.getSharedDataset.id, county: published.node.county, subjectId: keyId, rows: 1 })
        return published
      })
      return { ...(await answerQuestion({ within, dataDir, files, node, isPublic: true }, question)), title: { zh: title, en: title } }
    },
    exportLimit,
  ),
  handle(sharing.listOpenDatasets, async (ctx) => ({ items: await listPublished(ctx, isOpenData) })),
  handleInSteps(
    sharing.getOpenDataset,
    async ({ params, answer: response, caller: { language } }, within) => {
      const { title, question, node } = await within((ctx) => getPublished(ctx, isOpenData, params.analysisId))
      const answer = await answerQuestion({ within, dataDir, files, node, isPublic: true }, question)
      response.bytes(writeCsv(answer, language), 'text/csv; charset=utf-8', fileName([title], 'csv'))
    },
    exportLimit,
  ),
]
