import { hash } from 'node:crypto'
import { formatPeriod } from '#contract/data/figures'
import * as contract from '#contract/data/reporting'
import type { BodyOf } from '#contract/operation'
import { exportLimit, resolvePeriod } from '#modules/data/analytics'
import { excel, fileName } from '#modules/portal/papers'
import { type Context, DomainError, done, handle, handleInSteps, type Node, type RouteHandler, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { writeBriefing } from './briefing.ts'
import { fillWorkbook, type Template } from './fillForm.ts'
import { createForm, deleteForm, getForm, listForms, putForm } from './forms.ts'
import { computeTable, type TableSource } from './formTable.ts'
import { readForm } from './readForm.ts'
import { getOwnRequest, getReplies, getReply, listRequests, putReply, putRequest } from './requests.ts'
import { wordMediaType } from './wordDocument.ts'

/** Loads a form, with the period and columns of a request if one is named. @throws DomainError NOT_FOUND, INVALID */
async function loadForFilling(ctx: Context, node: Node, formId: string, body: BodyOf<typeof contract.fillForm>) {
  const form = await getForm(ctx, node, formId)
  const template = await ctx.get(sql<Template>`select workbook, sheet, header_end from reporting.form where id = ${formId}`)
  if ('period' in body) {
    resolvePeriod(body.period, dayOf(ctx.now), 'body.period')
    return { title: form.title, template, source: { ...form, period: body.period } satisfies TableSource }
  }
  const request = await getOwnRequest(ctx, node, body.requestId)
  if (request.formId !== formId) throw new DomainError('NOT_FOUND')
  return { title: form.title, template, source: { ...request, replies: await getReplies(ctx, node, request) } satisfies TableSource }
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
      async ({ node, params, answer, caller }, within) => {
        const { title, content } = await writeBriefing({ within, dataDir, files, node }, params.month, caller.language)
        await within(audit(contract.getBriefing.id, node))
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
    handle(contract.putForm, (ctx, { node, params, body }) => putForm(ctx, node, params.formId, body)),
    handle(contract.deleteForm, (ctx, { node, params }) => done(deleteForm(ctx, node, params.formId))),
    handleInSteps(
      contract.fillForm,
      async ({ node, params, body, answer }, within) => {
        const { title, template, source } = await within((ctx) => loadForFilling(ctx, node, params.formId, body))
        const content = await fillWorkbook(template, source.columns, await computeTable({ within, dataDir, files, node }, source))
        await within(audit(contract.fillForm.id, node))
        answer.bytes(content, excel, fileName([title, formatPeriod(source.period, 'zh')], 'xlsx'))
      },
      exportLimit,
    ),
    handle(contract.listRequests, async (ctx, { node }) => ({ items: await listRequests(ctx, node) })),
    handle(contract.putRequest, (ctx, { node, params, body }) => putRequest(ctx, services, node, params.requestId, body)),
    handle(contract.getReplies, async (ctx, { node, params }) => getReplies(ctx, node, await getOwnRequest(ctx, node, params.requestId))),
    handle(contract.getOwnReply, (ctx, { node, params }) => getReply(ctx, node, params.requestId)),
    handle(contract.putOwnReply, (ctx, { node, params, body }) => done(putReply(ctx, services, node, params.requestId, body.values))),
  ]
}
