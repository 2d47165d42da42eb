/** The slips that were just issued, ready to print. The server cannot show these codes again. */
import { Alert, Button, Flex } from 'antd'
import { useMemo } from 'react'
import type { issueActivationCodes } from '#contract/administration/activation'
import type { ReturnsOf } from '#contract/operation'
import { QrCodeImage } from '../../../shared/QrCodeImage.tsx'
import { formatDateTime } from '../../../shared/dates.ts'
import { useLanguage, useT } from '../../../shared/i18n.ts'
import { usePrintArea } from '../../../shared/print.ts'
import { platformOrigin } from '../../../shared/origin.ts'
import './activation.css'
import '../../../shared/administration/activation/slipTranslations.ts'

export type Issued = ReturnsOf<typeof issueActivationCodes>

export function Slips({ issued: { slips, expiresAt, hasMore }, onClose }: { issued: Issued; onClose: () => void }) {
  const t = useT()
  const [areaRef, printArea] = usePrintArea()
  const at = formatDateTime(expiresAt, useLanguage())
  const site = platformOrigin()
  const picture = useMemo(() => <QrCodeImage text={`${site}/?activate`} label={site} level="L" />, [site])
  return (
    <div className="page">
      <div>
        <Flex vertical gap={12} style={{ paddingBlock: 12 }}>
          <Alert
            type="success"
            showIcon
            title={t('activation.ready', { count: slips.length })}
            description={`${t('activation.once')} ${hasMore ? t('activation.hasMore') : ''}`}
          />
          <Flex gap={8}>
            <Button type="primary" onClick={printArea}>
              {t('activation.print')}
            </Button>
            <Button onClick={onClose}>{t('activation.close')}</Button>
          </Flex>
        </Flex>
      </div>
      <div ref={areaRef} className="activation-slips">
        {slips.map(({ name, phoneMasked, placeName, code }) => (
          <div key={code} className="activation-slip">
            <div>
              <p>
                <b>{name}</b> {phoneMasked}
              </p>
              <p>{placeName}</p>
              <p>{t('activation.slip.code')}</p>
              <p className="activation-code">{code.replaceAll(/\d{4}(?=\d)/g, '$& ')}</p>
            </div>
            {picture}
            <p>
              {t('activation.slip.steps', { site })} {t('activation.slip.until', { at })}
            </p>
          </div>
        ))}
      </div>
    </div>
  )
}
