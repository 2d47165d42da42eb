import { DownloadOutlined } from '@ant-design/icons'
import { Button } from 'antd'
import type { ReactElement, RefObject } from 'react'
import { saveToDownloads } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { useToday } from '../field/today.ts'
import { useToast } from '../toast.tsx'
import { toCsv } from './csv.ts'
import type { RowsQuery } from './QueryTable.tsx'
import { readTable } from './tableText.ts'
import './translations.ts'

interface ExportListButtonProps {
  /** The list's name, for the file name. */
  label: string
  request: RowsQuery<unknown>
  /** The element that contains the table. */
  container: RefObject<HTMLElement | null>
}

/** Saves the shown rows as CSV. If the server has more, both the message and the file say so. */
export function ExportListButton({ label, request, container }: ExportListButtonProps): ReactElement {
  const t = useT()
  const toast = useToast()
  const today = useToday()

  function save(): void {
    const table = container.current?.querySelector('table')
    if (!table) return
    const rows = readTable(table)
    const message = t(request.hasNextPage ? 'lists.exportedPart' : 'lists.exported', { count: rows.length - 1 })
    if (request.hasNextPage) rows.push([message])
    saveToDownloads(new File([toCsv(rows)], `${label}-${today}.csv`, { type: 'text/csv' }))
    toast(message)
  }

  return (
    <Button icon={<DownloadOutlined aria-hidden />} disabled={!request.data?.items.length} onClick={save}>
      {t('lists.export')}
    </Button>
  )
}
