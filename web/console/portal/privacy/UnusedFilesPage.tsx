/** 未使用的文件: the user's uploads that no record holds. */
import type { ReactElement } from 'react'
import { deleteFile, listUnusedFiles } from '#contract/portal/files'
import { formatDate } from '../../../shared/dates.ts'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { ConfirmPanel } from '../../ui/field/ConfirmPanel.tsx'
import { FormError } from '../../ui/field/FormError.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useList } from '../../ui/list/useList.ts'

export function UnusedFilesPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const list = useList(listUnusedFiles, { query: {} })
  function filePane(id: string, close: () => void) {
    const file = list.data?.items.find((item) => item.id === id)
    return file && { title: file.name, body: <DeletePane key={id} file={file} onClose={() => close()} /> }
  }
  return (
    <ListPage
      label={t('privacy.unused.title')}
      above={<p className="note">{t('privacy.unused.hint')}</p>}
      empty={t('privacy.unused.empty')}
      request={list}
      idOf={(row) => row.id}
      columns={[
        { key: 'name', title: t('privacy.unused.name'), namesRow: true, cell: (row) => row.name },
        {
          key: 'bytes',
          title: t('privacy.unused.size'),
          cell: (row) => formatBytes(row.bytes),
          value: ({ bytes }) => bytes / 1e6,
          exportUnit: 'MB',
        },
        {
          key: 'createdAt',
          title: t('privacy.unused.uploadedAt'),
          hideWhenNarrow: true,
          cell: (row) => dateTimeText(row.createdAt),
        },
        {
          key: 'deletesOn',
          title: t('privacy.unused.deletesOn'),
          cell: ({ deletesOn }) => (deletesOn === null ? t('privacy.unused.kept') : formatDate(deletesOn, language)),
        },
      ]}
      panes={{ file: filePane }}
    />
  )
}

function DeletePane({ file, onClose }: { file: { id: string; name: string }; onClose: () => void }): ReactElement {
  const t = useT()
  const { run, busy, problem } = useAction(deleteFile)
  return (
    <ConfirmPanel
      label={t('privacy.unused.delete')}
      submitLabel={t('privacy.unused.confirm')}
      cancelLabel={t('privacy.unused.cancel')}
      busy={busy}
      onConfirm={() => void run({ params: { fileId: file.id } }).then(onClose, () => {})}
      onCancel={onClose}
    >
      <p>{t('privacy.unused.effect', { name: file.name })}</p>
      <FormError problem={problem} />
    </ConfirmPanel>
  )
}
