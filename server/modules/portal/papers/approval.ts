/** The daily quota of exported rows, above which a second person must approve. */
import type { Operation } from '#contract/operation'
import { consumeDailyQuota, type Context, type Node, requireApproval, type Services } from '#platform'

/** Maximum rows that one person may export per day, across all files, without a second person's approval. */
const maxRowsWithoutApproval = 1000

interface ExportRequest {
  operation: Operation
  node: Node
  name: string
  rows: number
  query: Record<string, unknown>
}

/**
 * Requires a second approver if the export exceeds the caller's daily row limit.
 * @throws DomainError AGREEMENT_NEEDED
 */
export async function requireApprovalForLargeExport(
  ctx: Context,
  services: Services,
  { operation, node, name, rows, query }: ExportRequest,
): Promise<void> {
  if (await consumeDailyQuota(ctx, 'export', [operation.id, node.id, query], rows, maxRowsWithoutApproval)) return
  await requireApproval(ctx, services, {
    operation,
    needs: 'agree:export',
    node,
    about: { zh: `导出${node.name}的${name}，共${rows}条。`, en: `Export ${rows} rows of ${node.name}.` },
    asked: { params: { organisationId: node.id }, query },
    fetched: true,
  })
}
