/** Tells extranet users that personnel work is done on the intranet, and how to get there. */
import { SafetyCertificateOutlined } from '@ant-design/icons'
import { Descriptions, Result } from 'antd'
import { lazy, Suspense } from 'react'
import { intranetTargets } from '../../../shared/demo/targets.ts'
import { useT } from '../../../shared/i18n.ts'
import { useSession } from '../../../shared/session.tsx'

const DemoLink = lazy(async () => ({ default: (await import('../../../shared/demo/DemoLink.tsx')).DemoLink }))

function IntranetNotice({ module }: { module: 'cadres' | 'servants' }) {
  const t = useT()
  const { me } = useSession()
  const items = [
    { label: t('frame.intranet.functions'), children: t(`frame.intranet.${module}Functions`) },
    { label: t('frame.intranet.access'), children: t('frame.intranet.accessText') },
    { label: t('frame.intranet.exchange'), children: t('frame.intranet.exchangeText') },
  ]
  return (
    <div className="page reading">
      <div className="card">
        <Result
          icon={<SafetyCertificateOutlined aria-hidden />}
          title={t(`frame.intranet.${module}`)}
          subTitle={t('frame.intranet.reason')}
          extra={
            me.demo && (
              <Suspense>
                <DemoLink target={intranetTargets[module]} className="button">
                  {t('frame.intranet.openDemo')}
                </DemoLink>
              </Suspense>
            )
          }
        />
        <Descriptions bordered column={1} items={items} />
      </div>
    </div>
  )
}

export const CadresNoticePage = () => <IntranetNotice module="cadres" />
export const ServantsNoticePage = () => <IntranetNotice module="servants" />
