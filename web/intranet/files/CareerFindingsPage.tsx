/** Career findings page (任职记载核对): the records that disagree, each with its proposed repair and its file. */
import { Alert, Button } from 'antd'
import { listCareerFindings, repairCareer } from '#contract/intranet/careers'
import type { ReturnsOf } from '#contract/operation'
import { FormError } from '../../console/ui/field/FormError.tsx'
import { ListPage } from '../../console/ui/list/ListPage.tsx'
import { useToast } from '../../console/ui/toast.tsx'
import type { Problem } from '../../shared/client.ts'
import { useT } from '../../shared/i18n.ts'
import { useAction, useOperation } from '../../shared/query.ts'
import { useSession } from '../../shared/session.tsx'
import { useUrlState } from '../../console/ui/urls.ts'
import { Watermark } from '../rights/Watermark.tsx'
import { FileRecord } from './FileRecord.tsx'
import './files.css'

type Finding = ReturnsOf<typeof listCareerFindings>['items'][number]

export function CareerFindingsPage() {
  const t = useT()
  const organisationId = useSession().post?.organisationId ?? ''
  const request = useOperation(listCareerFindings, { params: { organisationId } })
  const { items = [], watermark } = request.data ?? {}
  const openId = useUrlState().get('finding')
  return (
    <ListPage
      label={t('dossier.findings.title')}
      request={request}
      totals={request.data && t('dossier.findings.total', { count: items.length })}
      empty={t('dossier.findings.empty')}
      // An open file sets its own watermark.
      above={watermark !== undefined && items.every(({ id }) => id !== openId) && <Watermark text={watermark} />}
      idOf={({ id }) => id}
      columns={[
        { key: 'name', title: t('dossier.name'), isBold: true, cell: ({ name }) => name },
        {
          key: 'problem',
          title: t('dossier.findings.problem'),
          cell: ({ problem }) => <span className="finding-text">{t(problem)}</span>,
          value: ({ problem }) => t(problem),
        },
        {
          key: 'repair',
          title: t('dossier.findings.repair'),
          hideWhenNarrow: true,
          cell: ({ repair }) => <span className="finding-text">{t(repair ?? 'dossier.findings.byHand')}</span>,
          value: ({ repair }) => t(repair ?? 'dossier.findings.byHand'),
        },
      ]}
      panes={{
        finding(id, open) {
          const finding = items.find((each) => each.id === id)
          const body = finding && <FindingDetail key={id} organisationId={organisationId} finding={finding} onDone={() => open()} />
          return finding && { title: finding.name, wide: true, body }
        },
      }}
    />
  )
}

function FindingDetail({ organisationId, finding, onDone }: { organisationId: string; finding: Finding; onDone: () => void }) {
  const t = useT()
  const toast = useToast()
  const repairing = useAction(repairCareer)
  const { id: findingId, cadreId, repair } = finding
  function apply() {
    repairing.run({ params: { organisationId, cadreId, findingId }, body: {} }).then(
      () => (toast(t('dossier.findings.repaired')), onDone()),
      ({ code }: Problem) => code === 'AGREEMENT_NEEDED' && (toast(t('dossier.handedIn')), onDone()),
    )
  }
  return (
    <div className="stack">
      {repair && (
        <Alert
          type="info"
          title={t('dossier.findings.repair')}
          description={t(repair)}
          action={
            <Button type="primary" loading={repairing.busy} onClick={apply}>
              {t('dossier.findings.apply')}
            </Button>
          }
        />
      )}
      <FormError problem={repairing.problem} />
      <FileRecord file={{ organisationId, cadreId }} purpose="KEEPING" />
    </div>
  )
}
