import { useEffect } from 'react'
import { loadLocal, saveLocal } from './device.ts'
import { useSession } from './session.tsx'

/**
 * Hides an entry of the task list once its page is open. The last 20 task keys are kept on this device, and never sent.
 * @param revision appended to `taskKey`; it replaces the task's earlier revisions
 */
export function useHideTask(taskKey: string, isEnabled: boolean, revision = ''): void {
  const prefix = useSession().me.accountId + taskKey
  useEffect(() => {
    const others = (loadLocal('tasks.seen') ?? '').split(' ').filter((each) => each !== '' && !each.startsWith(prefix))
    if (isEnabled) saveLocal('tasks.seen', `${[prefix + revision, ...others].slice(0, 20).join(' ')} `)
  }, [prefix, revision, isEnabled])
}
