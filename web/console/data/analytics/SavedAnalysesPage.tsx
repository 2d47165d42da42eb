/** Lists the user's saved analyses and those shared with their unit. */
import { Button, Checkbox } from 'antd'
import type { ReactElement } from 'react'
import { Link, useLocation } from 'wouter'
import {
  type Analysis,
  analysisAudiences,
  deleteAnalysis,
  listAnalyses,
  pinAnalysis,
  pinTargets,
  putAnalysis,
} from '#contract/data/analytics'
import { placeName } from '../../../shared/directory/areas/placeName.ts'
import { useT } from '../../../shared/i18n.ts'
import { useAction, useOperation } from '../../../shared/query.ts'
import { dateTimeText } from '../../ui/dates.ts'
import { FormError } from '../../ui/field/FormError.tsx'
import { DescriptionList } from '../../ui/list/DescriptionList.tsx'
import { ListPage } from '../../ui/list/ListPage.tsx'
import { useToast } from '../../ui/toast.tsx'
import { analysisPath } from './links.ts'

export function SavedAnalysesPage(): ReactElement {
  const t = useT()
  const [, navigate] = useLocation()
  const toast = useToast()
  const request = useOperation(listAnalyses, { query: {} })
  const [deleting, restoring] = [useAction(deleteAnalysis), useAction(putAnalysis)]
  async function remove({ id, title, question, audience }: Analysis): Promise<void> {
    const params = { analysisId: id }
    await deleting.run({ params })
    toast(
      t('analytics.deleted', { title }),
      () => void restoring.run({ params, body: { title, question, audience, version: undefined } }).catch(() => {}),
    )
  }
  return (
    <ListPage
      label={t('analytics.savedList')}
      request={request}
      empty={t('analytics.noneSaved')}
      idOf={({ id }) => id}
      columns={[
        { key: 'title', title: t('analytics.title'), isBold: true, cell: ({ title }) => title },
        { key: 'audience', title: t('analytics.audience'), cell: ({ audience }) => t(analysisAudiences.words[audience]) },
        { key: 'pins', title: t('analytics.pins'), cell: ({ pins }) => pins.map((each) => t(pinTargets.words[each])).join('、') },
        {
          key: 'unit',
          title: t('analytics.author'),
          hideWhenNarrow: true,
          cell: ({ unitName, authorName }) => `${placeName(unitName)} ${authorName}`,
        },
        { key: 'saved', title: t('analytics.savedAt'), hideWhenNarrow: true, cell: ({ savedAt }) => dateTimeText(savedAt) },
      ]}
      renderActions={() => (
        <Button type="primary" onClick={() => navigate('/analysis')}>
          {t('analytics.new')}
        </Button>
      )}
      panes={{
        id(id) {
          const analysis = request.data?.items.find((each) => each.id === id)
          return (
            analysis && {
              title: analysis.title,
              body: <AnalysisPane analysis={analysis} onDelete={() => void remove(analysis).catch(() => {})} />,
            }
          )
        },
      }}
    >
      <FormError problem={deleting.problem ?? restoring.problem} />
    </ListPage>
  )
}

function AnalysisPane({
  analysis: { id, question, audience, unitName, authorName, pins, canEdit },
  onDelete,
}: {
  analysis: Analysis
  onDelete: () => void
}): ReactElement {
  const t = useT()
  const pinning = useAction(pinAnalysis)
  return (
    <div className="stack">
      <Link href={analysisPath(question, id)}>{t('analytics.open')}</Link>
      <DescriptionList
        facts={[
          [t('analytics.audience'), t(analysisAudiences.words[audience])],
          [t('analytics.author'), `${placeName(unitName)} ${authorName}`],
        ]}
      />
      {pinTargets.map((target) => (
        <Checkbox
          key={target}
          checked={pins.includes(target)}
          onChange={(event) =>
            void pinning.run({ params: { analysisId: id }, body: { target, isPinned: event.target.checked } }).catch(() => {})
          }
        >
          {t('analytics.pinTo', { target: t(pinTargets.words[target]) })}
        </Checkbox>
      ))}
      <FormError problem={pinning.problem} />
      {canEdit && (
        <Button danger onClick={onDelete}>
          {t('analytics.delete')}
        </Button>
      )}
    </div>
  )
}
