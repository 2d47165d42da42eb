/** 未使用的文件: the user's uploads that no record holds. */
import { type ReactElement, useState } from 'react'
import { deleteFile, listUnusedFiles } from '#contract/portal/files'
import { formatDate, formatDateTime } from '../../../shared/dates.ts'
import { formatBytes } from '../../../shared/formatBytes.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { ConfirmSheet } from '../../ui/ConfirmSheet.tsx'
import { LoadMore } from '../../ui/LoadMore.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'

export function UnusedFilesPage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const list = usePagedOperation(listUnusedFiles, { query: {} })
  const { run, busy, problem, reset } = useAction(deleteFile)
  const [chosen, setChosen] = useState<{ id: string; name: string }>()
  function close() {
    setChosen(undefined)
    reset()
  }
  return (
    <Page title={t('privacy.unused.title')} back="/my-data">
      <p className="quiet">{t('privacy.unused.hint')}</p>
      <QueryBoundary request={list}>
        {({ items }) =>
          items.length === 0 ? (
            <Empty text={t('privacy.unused.empty')} />
          ) : (
            items.map((file) => (
              <article key={file.id} className="card">
                <h2>{file.name}</h2>
                <p className="quiet">
                  {formatBytes(file.bytes)} · {formatDateTime(file.createdAt, language)}
                  <br />
                  {file.deletesOn === null
                    ? t('privacy.unused.kept')
                    : t('privacy.unused.deletesOnDay', { day: formatDate(file.deletesOn, language) })}
                </p>
                <button type="button" className="button outline danger wide" onClick={() => setChosen(file)}>
                  {t('privacy.unused.delete')}
                </button>
              </article>
            ))
          )
        }
      </QueryBoundary>
      <LoadMore request={list} />
      {chosen && (
        <ConfirmSheet
          title={t('privacy.unused.delete')}
          submitLabel={t('privacy.unused.confirm')}
          back={t('privacy.unused.cancel')}
          busy={busy}
          problem={problem}
          onConfirm={() => void run({ params: { fileId: chosen.id } }).then(close, () => {})}
          onClose={close}
        >
          <p>{t('privacy.unused.effect', { name: chosen.name })}</p>
        </ConfirmSheet>
      )}
    </Page>
  )
}
