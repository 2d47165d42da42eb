import type { ReactElement } from 'react'
import { useT } from '../../../shared/i18n.ts'
import { Empty } from '../../../shared/states.tsx'
import { Page } from '../../ui/Page.tsx'

/** Takes the place of the free-text form of a report request. */
export function NewRequestPage(): ReactElement {
  const t = useT()
  return (
    <Page title={t('officeForms.requested')} back="/">
      <Empty text={t('officeForms.designInConsole')}>
        <a className="button outline" href="/console/forms?new=yes">
          {t('officeForms.openConsole')}
        </a>
      </Empty>
    </Page>
  )
}
