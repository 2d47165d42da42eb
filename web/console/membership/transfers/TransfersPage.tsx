/** Transfers in progress (在途转接), inbound and outbound. Stuck transfers come first and show where they wait. */
import { Button } from 'antd'
import { useId, useState } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { getTransferFile, importTransferFile, listTransfers, transferFiles } from '#contract/membership/transfers'
import { useCanOpenCase } from '../../../shared/core/cases/useCanOpenCase.ts'
import { callForFile } from '../../../shared/client.ts'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useLocalize, useT } from '../../../shared/i18n.ts'
import { useAction, usePagedOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { useFileDownload } from '../../../shared/download.ts'
import '../../../shared/membership/transfers/translations.ts'
import { NewCaseForm } from '../../core/cases/NewCaseForm.tsx'
import { CaseDetailPane } from '../../core/cases/CaseDetailPane.tsx'
import { dateText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { useFilters } from '../../ui/list/filters.tsx'
import '../../ui/list/filterTranslations.ts'
import { useFirstMatches } from '../../ui/list/useFirstMatches.ts'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { StatusBadge } from '../../ui/list/StatusBadge.tsx'
import type { ListColumn } from '../../ui/list/DataTable.tsx'
import type { Organisation } from '../../directory/organisations/organisation/organisation.ts'

type Row = ReturnsOf<typeof listTransfers>['items'][number]

const committeeProcedures = ['transfer-in', 'transfer-whole', 'transfer-whole-out', 'transfer-whole-in'] as const

export function TransfersPage({ organisation: { id: organisationId, kind } }: { organisation: Organisation }) {
  const t = useT()
  const canOpen = useCanOpenCase()
  const isOwn = useSession().post?.organisationId === organisationId
  const filters = useFilters({
    q: { type: 'text', label: t('listFilters.nameOrUnit') },
    stuck: { type: 'yes', is: 'yes', label: t('listFilters.stuckOnly') },
  })
  const request = useFirstMatches(usePagedOperation(listTransfers, { params: { organisationId }, query: filters.chosen }))
  const columns = useColumns()
  // Remember each case's organisation, so that the detail pane stays open after the case ends and leaves the list.
  const [organisationByCase] = useState(() => new Map<string, string>())
  for (const { caseId, at } of request.data?.items ?? []) organisationByCase.set(caseId, at)
  // A member's transfer always starts at their branch, even when a committee enters it.
  const kinds = isOwn ? committeeProcedures.filter((code) => canOpen({ code })) : kind.endsWith('BRANCH') ? (['transfer'] as const) : []
  return (
    <ListPage
      label={t('transfers.title')}
      request={request}
      filters={filters}
      empty={t(filters.narrowed ? 'listFilters.noMatch' : 'transfers.none')}
      columns={columns}
      idOf={({ caseId }) => caseId}
      totals={request.data && t('transfers.totals', { ...request.data.pages[0] })}
      renderActions={(open) => (
        <>
          {kinds.map((code) => (
            <Button key={code} onClick={() => open('new', code)}>
              {t(`transfers.kind.${code}`)}
            </Button>
          ))}
          {isOwn && kinds.length > 0 && <Button onClick={() => open('file', 'yes')}>{t('transfers.import')}</Button>}
        </>
      )}
      panes={{
        case(caseId) {
          const at = organisationByCase.get(caseId) ?? organisationId
          const file = request.data?.items.find((row) => row.caseId === caseId)?.file
          return {
            title: t('transfers.one'),
            body: (
              <>
                {file && <SignedFile organisationId={at} caseId={caseId} file={file} />}
                <CaseDetailPane organisationId={at} caseId={caseId} />
              </>
            ),
          }
        },
        new(code, open) {
          const procedure = kinds.find((one) => one === code)
          const onOpened = (caseId: string | undefined) => open('case', caseId)
          return (
            procedure && {
              title: t(`transfers.kind.${procedure}`),
              body: <NewCaseForm organisationId={organisationId} procedure={procedure} onOpened={onOpened} />,
            }
          )
        },
        file: (_id, open) => ({
          title: t('transfers.import'),
          body: <TransferFileImport organisationId={organisationId} onTaken={(caseId) => open('case', caseId)} />,
        }),
      }}
    />
  )
}

function useColumns(): ListColumn<Row>[] {
  const t = useT()
  const localize = useLocalize()
  return [
    { key: 'name', title: t('transfers.name'), isBold: true, cell: ({ name }) => name },
    { key: 'from', title: t('listFilters.origin'), cell: ({ from }) => placeName(from) },
    { key: 'to', title: t('listFilters.destination'), cell: ({ to }) => placeName(to) },
    {
      key: 'stands',
      title: t('transfers.stands'),
      cell: ({ stateWords, waitsAt, stuck }) => (
        <>
          {localize(stateWords)} <span className="quiet">{waitsAt}</span>
          {stuck !== null && (
            <div>
              <StatusBadge tone="late">{t('transfers.stuck')}</StatusBadge> {localize(stuck)}
            </div>
          )}
        </>
      ),
      value: ({ stateWords, waitsAt, stuck }) =>
        [localize(stateWords), waitsAt, stuck && `${t('transfers.stuck')} ${localize(stuck)}`].filter(Boolean).join(' '),
    },
    { key: 'due', title: t('transfers.due'), cell: ({ due }) => dateText(due), hideWhenNarrow: true },
    { key: 'validUntil', title: t('transfers.validUntil'), cell: ({ validUntil }) => dateText(validUntil), hideWhenNarrow: true },
  ]
}

function SignedFile({ file, ...params }: { organisationId: string; caseId: string; file: NonNullable<Row['file']> }) {
  const t = useT()
  const { take, taking, problem } = useFileDownload(() => callForFile(getTransferFile, { params }))
  return (
    <div className="stack">
      <div className="buttons">
        <Button loading={taking !== undefined} onClick={() => take(file)}>
          {t(transferFiles.words[file])}
        </Button>
      </div>
      <p className="quiet">{t('transfers.fileNote')}</p>
      <FormError problem={problem} />
    </div>
  )
}

function TransferFileImport({ organisationId, onTaken }: { organisationId: string; onTaken: (caseId: string) => void }) {
  const t = useT()
  const id = useId()
  const { run, busy, problem } = useAction(importTransferFile)
  async function send(input: HTMLInputElement) {
    const file = await input.files?.[0]?.text()
    input.value = ''
    if (file !== undefined) onTaken((await run({ params: { organisationId }, body: { file } })).caseId)
  }
  return (
    <div className="stack">
      <p>{t('transfers.importNote')}</p>
      <div className="field">
        <label htmlFor={id}>{t('transfers.choose')}</label>
        <input id={id} type="file" disabled={busy} accept=".jws,.txt" onChange={({ target }) => void send(target).catch(() => {})} />
      </div>
      <FormError problem={problem} />
    </div>
  )
}
