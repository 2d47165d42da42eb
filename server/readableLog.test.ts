import { expect, test } from 'vitest'
import { readConfig } from '#platform'
import { formatLogLine } from './readableLog.ts'

const time = new Date(2026, 2, 2, 10, 0, 5).toISOString()
const error = { name: 'Error', code: 'EIO', stack: '    at a\n    at b' }

test('a warning is one line with its fields, and without control characters', () => {
  expect(formatLogLine(JSON.stringify({ level: 40, time, msg: 'a job is late', job: 'a\n\x1bb', error }))).toBe(
    '! 警告 / warning 10:00:05  a job is late  job=a b  error.name=Error  error.code=EIO',
  )
})

test('an error is followed by its stack', () => {
  expect(formatLogLine(JSON.stringify({ level: 50, time, msg: 'a job failed', error }))).toBe(
    '✗ 错误 / error 10:00:05  a job failed  error.name=Error  error.code=EIO\n    at a\n    at b',
  )
})

test('a real platform and an explicit LOG_LEVEL keep the JSON log', () => {
  expect(readConfig({}).hasReadableLog).toBe(true)
  for (const settings of [
    { LOG_LEVEL: 'info' },
    { NODE_ENV: 'staging', KEY_FILE: 'keys.json' },
    { KEY_FILE: 'keys.json' },
    { NODE_ENV: 'production', KEY_FILE: 'keys.json' },
  ])
    expect(readConfig(settings)).toMatchObject({ hasReadableLog: false, logLevel: 'info' })
})
