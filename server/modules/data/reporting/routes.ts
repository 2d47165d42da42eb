import { hash } from 'node:crypto'
import { isDeepStrictEqual } from 'node:util'
import { formatPeriod } from '#contract/data/figures'
import type { MonthRange } from '#contract/data/question'
import * as contract from '#contract/data/reporting'
import type { BodyOf } from '#contract/operation'
import { exportLimit, resolvePeriod, toMonthText } from '#modules/data/analytics'
import { excel, fileName } from '#modules/portal/papers'
import { type Context, DomainError, done, handle, handleInSteps, hashOf, type Node, type RouteHandler, type Services } from '#platform'
import { dayOf } from '#rules'
import { writeBriefing } from './drafts/briefing.ts'
import { writeWorkSummary } from './drafts/workSummary.ts'
import { fillWorkbook } from './fillForm.ts'
import { saveWorkbook } from './formWorkbook.ts'
import { createForm, deleteForm, getForm, getTemplate, listForms, putForm } from './forms.ts'
import type { TableSource } from './formTable.ts'
import { readForm } from './readForm.ts'
import { getOwnRequest, getReplies, getReply, listRequests, putReply, putRequest } from './requests.ts'
import { wordMediaType } from './wordDocument.ts'

/** Loads a form, with the period and columns of a request if one is named. @throws DomainError NOT_FOUND, INVALID */
async function loadForFilling(ctx: Context, node: Node, formId: string, body: BodyOf<typeof contract.fillForm>) {
  const form = await getForm(ctx, node, formId)
  const template = await getTemplate(ctx, node, formId)
  const untilToday = (period: MonthRange) => ({ ...period, until: toMonthText(resolvePeriod(period, dayOf(ctx.now), 'body.period').until) })
  if ('period' in body) {
    return { title: form.title, template, source: { ...form, period: untilToday(body.period) } satisfies TableSource }
  }
  const request = await getOwnRequest(ctx, node, body.requestId)
  if (request.formId !== formId) throw new DomainError('NOT_FOUND')
  // Corrections that were made in the preview after the request apply to it too.
  const columns = request.columns.map((column, n) => {
    const current = form.columns[n]
    return current?.binding && isDeepStrictEqual(current.binding, column.binding) ? current : column
  })
  return {
    title: form.title,
    template,
    source: {
      ...request,
      columns,
      period: untilToday(request.period),
      replies: await getReplies(ctx, node, request),
    } satisfies TableSource,
  }
}

export function routes(services: Services): RouteHandler[] {
  const { dataDir, files } = services
  const audit =
    (operation: string, { county, id }: Node) =>
    async (ctx: Context) =>
      ctx.audit({ operation, county, subjectId: id, rows: 1 })
  return [
    handleInSteps(
      contract.getBriefing,
      async ({ node, params, query, answer, caller }, within) => {
        const period = { from: query.fromMonth ?? params.month, until: params.month }
        const { title, content } = await writeBriefing({ within, dataDir, files, node }, period, caller.language)
        await within(audit(contract.getBriefing.id, node))
        answer.bytes(content, wordMediaType, fileName([title], 'docx'))
      },
      exportLimit,
    ),
    handleInSteps(
      contract.getWorkSummary,
      async ({ node, params, answer, caller }, within) => {
        const { title, content } = await writeWorkSummary(
          { within, dataDir, files, node, isFixedReport: true },
          params.year,
          caller.language,
        )
        await within(audit(contract.getWorkSummary.id, node))
        answer.bytes(content, wordMediaType, fileName([title], 'docx'))
      },
      exportLimit,
    ),
    handle(contract.listForms, async (ctx, { node }) => ({ items: await listForms(ctx, node) })),
    handleInSteps(
      contract.uploadForm,
      async ({ node, params, query: { name }, body }, within) => {
        const bytes = (body as unknown as Buffer | undefined) ?? Buffer.alloc(0)
        const parsed = await readForm(bytes, name)
        return within((ctx) => createForm(ctx, node, params.formId, { name, sourceHash: hash('sha256', bytes, 'buffer') }, parsed))
      },
      exportLimit,
    ),
    handleInSteps(
      contract.copyFormSheet,
      async ({ node, params, body }, within) => {
        const { workbook, fileName: name } = await within((ctx) => getTemplate(ctx, node, body.sourceId))
        const parsed = await readForm(workbook, name, body.sheet)
        return within((ctx) =>
          createForm(ctx, node, params.formId, { name, sourceHash: hashOf(body) }, { ...parsed, title: parsed.title ?? body.sheet }),
        )
      },
      exportLimit,
    ),
    handleInSteps(
      contract.previewForm,
      async ({ node, params, body }, within) => {
        const { template, source } = await within((ctx) => loadForFilling(ctx, node, params.formId, body))
        return (await fillWorkbook({ within, dataDir, files, node }, template, source)).preview
      },
      exportLimit,
    ),
    handle(contract.putForm, (ctx, { node, params, body }) => putForm(ctx, node, params.formId, body)),
    handle(contract.deleteForm, (ctx, { node, params }) => done(deleteForm(ctx, node, params.formId))),
    handleInSteps(
      contract.fillForm,
      async ({ node, params, body, answer }, within) => {
        const { title, template, source } = await within((ctx) => loadForFilling(ctx, node, params.formId, body))
        const { book } = await fillWorkbook({ within, dataDir, files, node }, template, source)
        const content = await saveWorkbook(book)
        await within(audit(contract.fillForm.id, node))
        answer.bytes(content, excel, fileName([title, formatPeriod(source.period, 'zh')], 'xlsx'))
      },
      exportLimit,
    ),
    handle(contract.listRequests, async (ctx, { node }) => ({ items: await listRequests(ctx, node) })),
    handle(contract.putRequest, (ctx, { node, params, body }) => putRequest(ctx, services, node, params.requestId, body)),
    handle(contract.getReplies, async (ctx, { node, params }) => getReplies(ctx, node, await getOwnRequest(ctx, node, params.requestId))),
    handle(contract.getOwnReply, (ctx, { node, params }) => getReply(ctx, node, params.requestId)),
    handle(contract.putOwnReply, (ctx, { node, params, body }) => done(putReply(ctx, services, node, params.requestId, body))),
  ]
}
