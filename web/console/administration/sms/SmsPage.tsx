/** 短信设置: the gateway and its delivery log. */
import { Tabs } from 'antd'
import { useT } from '../../../shared/i18n.ts'
import { SmsLog } from './SmsLog.tsx'
import { SmsSettings } from './SmsSettings.tsx'

export function SmsPage() {
  const t = useT()
  const items = [
    { key: 'settings', label: t('sms.tabs.settings'), children: <SmsSettings /> },
    { key: 'log', label: t('sms.tabs.log'), children: <SmsLog /> },
  ]
  return (
    <div className="page">
      <Tabs items={items} />
    </div>
  )
}
