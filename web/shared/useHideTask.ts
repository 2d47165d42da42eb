import { useEffect } from 'react'
import { loadLocal, saveLocal } from './device.ts'
import { useSession } from './session.tsx'

/** Hides an entry of the task list once its page is open. The last 20 task keys are kept on this device, and never sent. */
export function useHideTask(taskKey: string, isEnabled: boolean): void {
  const key = useSession().me.accountId + taskKey
  useEffect(() => {
    const others = (loadLocal('tasks.seen') ?? '').split(' ').filter((each) => each !== '' && each !== key)
    if (isEnabled) saveLocal('tasks.seen', `${[key, ...others].slice(0, 20).join(' ')} `)
  }, [key, isEnabled])
}
