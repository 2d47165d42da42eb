/** The interface through which a module offers an export as a job. */
import type { Operation } from '#contract/operation'
import { type Context, defineHook, type HookImplementation, type LocalizedText, type Node, type Services } from '#platform'
import type { SheetLayout } from '../ledgers.ts'

/** The content of one export. Its functions run with the requester's scope. */
interface ExportRows<Row> {
  title: LocalizedText
  fileName: string
  count(ctx: Context): Promise<number>
  /** Reads up to `limit` rows by keyset. It must not write, not even audit rows. @param cursor the last batch's `next` */
  read(ctx: Context, limit: number, cursor: string | undefined): Promise<{ items: readonly Row[]; next: string | null }>
  /** Applies the approval rule and writes the audit row, both as for the direct download. @throws DomainError AGREEMENT_NEEDED */
  admit(ctx: Context, rows: number): Promise<void>
  /** Writes audit rows for single records, before these enter the file. Downloading such a file needs a recent authentication. */
  auditRows?(ctx: Context, rows: readonly Row[]): void
}

/** An Excel workbook. */
export type ExportSource<Row = unknown> = ExportRows<Row> & SheetLayout<Row>

/** A file of another format. It has no direct download. */
export interface FileExportSource<Row = unknown> extends ExportRows<Row> {
  mediaType: string
  /** Runs outside a transaction. */
  write(batches: AsyncIterable<readonly Row[]>): AsyncIterable<Buffer>
}

export type AnyExportSource = ExportSource | FileExportSource

export interface ExportKind<Options = Record<string, unknown>> {
  /** The direct download, or else the job's start. Its access rule also applies while the job runs, and when the file is downloaded. */
  operation: Operation
  /** Adds the platform's public address to the options as `origin`, for links in the file. */
  needsOrigin?: true
  /** @param options the URL parameters, except the ids @throws DomainError NOT_ALLOWED, NOT_FOUND */
  open(ctx: Context, services: Services, node: Node, options: Options): AnyExportSource | Promise<AnyExportSource>
}

export const exportKindsHook = defineHook<ExportKind<never>>('papers.exportKinds')

/** Makes the entry of `Module.hooks` for a kind of export. */
export const registerExportKind = (kind: ExportKind<never>): HookImplementation => exportKindsHook.implement(kind.operation.id, kind)
