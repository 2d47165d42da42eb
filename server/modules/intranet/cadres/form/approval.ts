/** Exports one person's approval form (干部任免审批表) as a download. */
import type { formFormats } from '#contract/intranet/dossier'
import type { Purpose } from '#contract/intranet/personnel'
import { excel } from '#modules/portal/papers'
import { type Context, type Node, type Services, sql } from '#platform'
import { dayOf } from '#rules'
import { readRequiredSections } from '../auditedReadAll.ts'
import { formAsExcel } from './excel.ts'
import { buildApprovalForm, type Proposal, registrationsAsOffices } from './fromFacts.ts'
import { formAsLrmx } from './lrmx.ts'
import { formAsPdf } from './pdf.ts'
import { findPortrait } from './portrait.ts'

const formats = {
  xlsx: [formAsExcel, excel],
  pdf: [formAsPdf, 'application/pdf'],
  lrmx: [formAsLrmx, 'application/octet-stream'],
} as const

/**
 * Reads the file and logs the export.
 * @returns a function for `handlePaper` that renders the form, and may throw FORM_TOO_FULL
 * @throws DomainError NOT_FOUND, OWN_FILE, NOT_FOR_PURPOSE
 */
export async function exportApprovalForm(
  ctx: Context,
  services: Pick<Services, 'secrets'>,
  office: Node,
  { cadreId, purpose, format }: { cadreId: string; purpose: Purpose; format: (typeof formFormats)[number] },
  proposal: Proposal = {},
) {
  const only = ['BASIC', 'CAREER', 'EDUCATION', 'CONDUCT', 'FAMILY'] as const
  const file = await readRequiredSections(ctx, services, office, cadreId, purpose, { only, paper: `干部任免审批表（${format}）` })
  const photo = await findPortrait(ctx, office, cadreId)
  const units = await ctx.query(sql<{ id: string; name: string }>`select id, name from cadres.unit where node_id = ${office.id}`)
  const form = {
    ...buildApprovalForm({ ...file, facts: registrationsAsOffices(file.facts, units) }, dayOf(ctx.now), ctx.account.name, proposal),
    ...(photo && { photo }),
  }
  const [write, mediaType] = formats[format]
  return async () => ({ content: await write(form, file.watermark), mediaType, name: `干部任免审批表-${file.name}.${format}` })
}
