/** 网站信息: the footer's details and the notice. */
import { Card, Flex } from 'antd'
import type { ReactElement } from 'react'
import { getSiteSettings } from '#contract/administration/site'
import { refreshBranding } from '../../../shared/branding.tsx'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { useOperation } from '../../../shared/query.ts'
import { useSession } from '../../../shared/session.tsx'
import { SiteFooter } from '../../../shared/siteInfo.tsx'
import { QueryBoundary } from '../../ui/QueryBoundary.tsx'
import { useToast } from '../../ui/toast.tsx'
import { DetailsForm } from './DetailsForm.tsx'
import { NoticeForm } from './NoticeForm.tsx'

export function SitePage(): ReactElement {
  const t = useT()
  const language = useLanguage()
  const toast = useToast()
  const params = { organisationId: useSession().post?.organisationId ?? '' }
  const request = useOperation(getSiteSettings, { params })
  function onSaved(): void {
    toast(t('site.saved'))
    void refreshBranding()
  }
  return (
    <div className="page">
      <QueryBoundary request={request}>
        {({ details, notice, endedNotice, noticeVersion }) => (
          <Flex vertical gap={16} style={{ marginTop: 16 }}>
            <Card title={t('site.details')}>
              <DetailsForm params={params} details={details} onSaved={onSaved} />
              <SiteFooter />
            </Card>
            <Card title={t('site.notice')}>
              <NoticeForm params={params} notice={notice} version={noticeVersion} onSaved={onSaved} />
            </Card>
            {endedNotice?.endsAt && (
              <Card title={t('site.endedNotice')}>
                <p>{endedNotice.text}</p>
                <p className="quiet">
                  {t('site.period', {
                    start: formatDateTime(endedNotice.startsAt, language),
                    end: formatDateTime(endedNotice.endsAt, language),
                  })}
                </p>
              </Card>
            )}
          </Flex>
        )}
      </QueryBoundary>
    </div>
  )
}
