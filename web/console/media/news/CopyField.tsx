import { Button, Input } from 'antd'
import { useT } from '../../../shared/i18n.ts'
import { useToast } from '../../ui/toast.tsx'
import './news.css'

/** Shows a web address with a button that copies it. @param address absolute, or a path on this server */
export function CopyField({ label, address }: { label: string; address: string }) {
  const t = useT()
  const toast = useToast()
  const { href } = new URL(address, location.origin)
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(href)
      toast(t('newsroom.copied'))
    } catch {
      toast(t('newsroom.copyFailed'))
    }
  }
  return (
    <div className="copy-field">
      <Input readOnly aria-label={label} value={href} onFocus={({ target }) => target.select()} />
      <Button onClick={() => void copy()}>{t('newsroom.copy', { label })}</Button>
    </div>
  )
}
