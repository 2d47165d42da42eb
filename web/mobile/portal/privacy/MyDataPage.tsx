/** 个人信息管理: the download, and the user's privacy requests. */
import { type ReactElement, useState } from 'react'
import {
  cancelPrivacyRequest,
  type ErasableCategory,
  erasableCategories,
  exportMyData,
  listMyPrivacyRequests,
  type PrivacyRequest,
  privacyRequestKinds,
  putPrivacyRequest,
} from '#contract/portal/privacy'
import { callForFile } from '../../../shared/client.ts'
import { newId } from '../../../shared/device.ts'
import { useFileDownload } from '../../../shared/download.ts'
import { useT } from '../../../shared/i18n.ts'
import { OutcomeView, useRequestFacts } from '../../../shared/portal/privacy/RequestView.tsx'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { Empty } from '../../../shared/states.tsx'
import { ErrorMessage } from '../../ui/ErrorMessage.tsx'
import { Facts } from '../../ui/Facts.tsx'
import { FormSheet } from '../../ui/FormSheet.tsx'
import { Icon } from '../../ui/Icon.tsx'
import { LinkList } from '../../ui/LinkList.tsx'
import { LoadMore } from '../../ui/LoadMore.tsx'
import { Page } from '../../ui/Page.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useDraft } from '../../../shared/form/draft.ts'

export function MyDataPage(): ReactElement {
  const t = useT()
  const [openKind, setOpenKind] = useState<PrivacyRequest['kind']>()
  const download = useFileDownload<'all'>(() => callForFile(exportMyData, {}))
  const list = usePagedOperation(listMyPrivacyRequests, { query: {} })
  return (
    <Page title={t('privacy.title')} back="/me/account">
      <section className="card">
        <p className="quiet">{t('privacy.downloadHint')}</p>
        <ErrorMessage problem={download.problem} />
        <button type="button" className="button wide" disabled={download.taking !== undefined} onClick={() => download.take('all')}>
          {t('privacy.download')}
        </button>
      </section>
      <LinkList
        rows={[
          { href: '/my-data/files', name: t('privacy.files') },
          { href: '/my-data/unused-files', name: t('privacy.unused.title') },
        ]}
      />
      <ul className="rows card" aria-label={t('privacy.rights')}>
        {privacyRequestKinds.map((kind) => (
          <li key={kind}>
            <button type="button" className="row-button" onClick={() => setOpenKind(kind)}>
              <span>{t(privacyRequestKinds.words[kind])}</span>
              <Icon name="forward" />
            </button>
          </li>
        ))}
      </ul>
      <h2>{t('privacy.requests')}</h2>
      <QueryBoundary request={list}>
        {({ items }) =>
          items.length === 0 ? <Empty text={t('privacy.empty')} /> : items.map((item) => <RequestCard key={item.id} request={item} />)
        }
      </QueryBoundary>
      <LoadMore request={list} />
      {openKind !== undefined && <RequestSheet kind={openKind} onClose={() => setOpenKind(undefined)} />}
    </Page>
  )
}

function RequestCard({ request }: { request: PrivacyRequest }): ReactElement {
  const t = useT()
  const facts = useRequestFacts(request)
  const { run, busy, problem } = useAction(cancelPrivacyRequest)
  return (
    <article className="card">
      <h3>{t(privacyRequestKinds.words[request.kind])}</h3>
      <Facts rows={facts} />
      <OutcomeView request={request} />
      <ErrorMessage problem={problem} />
      {request.state === 'OPEN' && (
        <button
          type="button"
          className="button outline wide"
          disabled={busy}
          onClick={() => void run({ params: { requestId: request.id } }).catch(() => {})}
        >
          {t('privacy.cancel')}
        </button>
      )}
    </article>
  )
}

function RequestSheet({ kind, onClose }: { kind: PrivacyRequest['kind']; onClose: () => void }): ReactElement {
  const t = useT()
  const [requestId] = useState(newId)
  const form = useDraft<{ category: ErasableCategory | ''; details: string }>(`privacy.${kind}`, { category: '', details: '' })
  const { category, details } = form.value
  const { run, busy, problem } = useAction(putPrivacyRequest)
  const erases = kind === 'ERASE' || kind === 'CLOSE_ACCOUNT'
  return (
    <FormSheet
      title={t(privacyRequestKinds.words[kind])}
      submitLabel={t('privacy.apply')}
      danger={erases}
      busy={busy}
      problem={problem}
      answers={form}
      fields={{
        category: kind === 'ERASE' && { type: 'one of', label: t('privacy.category'), options: erasableCategories, none: t('privacy.all') },
        details: { type: 'text', label: t(erases ? 'privacy.optionalDetails' : 'privacy.details'), longest: 1000, lines: 3 },
      }}
      onSend={() => run({ params: { requestId }, body: { kind, details, category: category === '' ? undefined : category } })}
      onClose={onClose}
    >
      <p>{t(`privacy.hints.${kind}`)}</p>
      {kind === 'WITHDRAW_CONSENT' && (
        <LinkList
          rows={[
            { href: '/me/reminders', name: t('privacy.reminders') },
            { href: '/me/linked-accounts', name: t('privacy.links') },
            { href: '/cases', name: t('privacy.mandates') },
          ]}
        />
      )}
    </FormSheet>
  )
}
