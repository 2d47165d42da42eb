import { DownloadOutlined, LoadingOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import { type ReactElement, useEffect, useRef, useState } from 'react'
import { toCsv } from '#contract/csv'
import { containsWords } from '#search'
import { withIsoDates } from '../../../shared/dates.ts'
import { withOriginalPlaceNames } from '../../../shared/directory/areas/placeName.ts'
import { saveToDownloads } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'
import { useToday } from '../field/today.ts'
import { useToast } from '../toast.tsx'
import { type ExportableQuery, readAllRows } from './exportRows.ts'
import type { Column, DataTableProps } from './tableProps.ts'
import { useCellText } from './useCellText.tsx'
import './translations.ts'

/** An export stops at the page that follows this many rows. */
const maxRows = 50_000

interface ExportListButtonProps<Row> extends Pick<DataTableProps<Row>, 'label' | 'columns' | 'idOf' | 'search'> {
  request: ExportableQuery<Row>
  /** Why this list is too long to export; shown instead of starting. */
  refusal?: string | undefined
  /** Replaces the button's label. */
  words?: string
}

/** Saves the whole filtered list as CSV. If it has to stop early, the message, the file's name and its last row say so. */
export function ExportListButton<Row>({
  label,
  request,
  columns,
  idOf,
  search = '',
  refusal,
  words,
}: ExportListButtonProps<Row>): ReactElement | null {
  const t = useT()
  const toast = useToast()
  const today = useToday()
  const { zone } = useSession().me
  const [portal, readCells] = useCellText()
  /** Rows read so far; null when idle. */
  const [progress, setProgress] = useState<number | null>(null)
  const running = useRef<AbortController>(undefined)
  useEffect(() => () => running.current?.abort(), [])
  const exported = columns.flatMap(({ exportAs, ...column }): Pick<Column<Row>, 'title' | 'cell'>[] =>
    exportAs === undefined ? [column] : Object.entries(exportAs).map(([title, cell]) => ({ title, cell })),
  )

  /**
   * Adds each row's text by id, because a row that changes meanwhile can appear on two pages. A row that the search hides has none.
   * @returns why it stopped early
   */
  async function collect(texts: Map<string, string[] | undefined>, signal: AbortSignal): Promise<string | undefined> {
    for await (const rows of readAllRows(request, signal)) {
      if (texts.size >= maxRows) return t('lists.tooMany', { max: maxRows })
      const toCells = (which: typeof exported) => rows.map((row) => which.map(({ cell }) => cell(row)))
      const cells = await readCells(withIsoDates(() => withOriginalPlaceNames(() => toCells(exported))))
      const shown = search === '' ? [] : await readCells(toCells([...columns]))
      for (const [n, row] of rows.entries()) texts.set(idOf(row), containsWords(shown[n] ?? [], search) ? cells[n] : undefined)
      setProgress(texts.size)
    }
    return undefined
  }

  async function save(): Promise<void> {
    if (refusal !== undefined) return toast(refusal)
    const { signal } = (running.current = new AbortController())
    const texts = new Map<string, string[] | undefined>()
    setProgress(0)
    const reason = await collect(texts, signal).catch((error: unknown) => (error as Error).message)
    const header = await readCells([exported.map(({ title }) => title)])
    setProgress(null)
    if (signal.aborted) return toast(t('lists.exportCancelled'))
    if (reason !== undefined && texts.size === 0) return toast(reason)
    const rows = [...texts.values()].filter((cells) => cells !== undefined).map((cells) => cells.map((text) => (text === '—' ? '' : text)))
    const message = t(reason === undefined ? 'lists.exported' : 'lists.exportedPart', { count: rows.length, reason })
    if (reason !== undefined) rows.push([message])
    const name = `${label}-${today}${reason === undefined ? '' : `-${t('lists.incomplete')}`}.csv`
    saveToDownloads(new File([toCsv([...header, ...rows])], name, { type: 'text/csv' }))
    return toast(message)
  }

  // Intranet records may leave only through audited operations.
  if (zone === 'intranet') return null
  return (
    <>
      {progress === null ? (
        <Button
          icon={<DownloadOutlined aria-hidden />}
          disabled={!request.data?.items.length && !request.hasNextPage}
          onClick={() => void save()}
        >
          {words ?? t('lists.export')}
        </Button>
      ) : (
        // The second click of a double click does not cancel.
        <Button icon={<LoadingOutlined aria-hidden />} onClick={({ detail }) => detail < 2 && running.current?.abort()}>
          {t('lists.cancelExport', { count: progress })}
        </Button>
      )}
      {portal}
    </>
  )
}
