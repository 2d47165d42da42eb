/** Asks a second administrator to approve the link between a member and their existing account. */
import { Alert, Button } from 'antd'
import { linkMemberAccount } from '#contract/administration/activation'
import { useT } from '../../../shared/i18n.ts'
import { useAction } from '../../../shared/query.ts'

export function LinkButton({ personId }: { personId: string }) {
  const t = useT()
  const { run, busy, problem } = useAction(linkMemberAccount)
  if (problem?.code === 'AGREEMENT_NEEDED') return <span role="status">{t('activation.linkRequested')}</span>
  return (
    <>
      <Button type="link" size="small" loading={busy} onClick={() => void run({ params: { personId } }).catch(() => {})}>
        {t('activation.link')}
      </Button>
      {problem && <Alert showIcon type="error" title={problem.message} />}
    </>
  )
}
