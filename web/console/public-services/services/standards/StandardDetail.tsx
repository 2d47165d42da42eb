/** One local standard, with the buttons to renew, correct and delete it. */
import { Button, Popconfirm } from 'antd'
import type { ReactElement } from 'react'
import type { ReturnsOf } from '#contract/operation'
import { deleteStandard, type listStandards, standardKinds, standardStates } from '#contract/public-services/standards'
import { useT } from '../../../../shared/i18n.ts'
import { useAction } from '../../../../shared/query.ts'
import { dateText } from '../../../ui/dates.ts'
import { FormError } from '../../../ui/field/FormError.tsx'
import { DescriptionList } from '../../../ui/list/DescriptionList.tsx'

export type StandardRow = ReturnsOf<typeof listStandards>['items'][number]

interface StandardDetailProps {
  agencyId: string
  row: StandardRow
  isEditable: boolean
  /** Opens a form, or closes the pane. */
  onOpen: (pane?: 'renew' | 'edit') => void
}

export function StandardDetail({ agencyId, row, isEditable, onOpen }: StandardDetailProps): ReactElement {
  const t = useT()
  const deleting = useAction(deleteStandard)
  const isStored = row.state !== 'MISSING'
  const remove = () =>
    void deleting.run({ params: { agencyId, standardId: row.id } }).then(
      () => onOpen(),
      () => {},
    )
  return (
    <>
      <DescriptionList
        facts={[
          [t('standards.kind'), t(standardKinds.words[row.kind])],
          [t('standards.area'), row.areaName],
          [t('standards.state'), t(standardStates.words[row.state])],
          row.national !== null && [t('standards.national'), t(row.national)],
          isStored && [t('standards.text'), row.text],
          isStored && [t('standards.source'), row.source],
          isStored && [t('standards.from'), dateText(row.from)],
          isStored && [t('standards.until'), row.until ? dateText(row.until) : t('standards.noEnd')],
        ]}
      />
      {isEditable && (
        <div className="buttons">
          <Button type="primary" onClick={() => onOpen('renew')}>
            {t('standards.renew')}
          </Button>
          <Button onClick={() => onOpen('edit')}>{t('standards.edit')}</Button>
          <Popconfirm title={t('standards.deleteSure')} okText={t('standards.delete')} onConfirm={remove}>
            <Button danger loading={deleting.busy}>
              {t('standards.delete')}
            </Button>
          </Popconfirm>
        </div>
      )}
      <FormError problem={deleting.problem} />
    </>
  )
}
