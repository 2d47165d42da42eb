import { expect, test } from 'vitest'
import { sortByDueDate } from './sortByDueDate.ts'

test('a reminder that is due sooner comes before later and undated tasks', () => {
  const [undated, task, reminder] = [{ due: null }, { due: '2027-01-20' }, { due: '2026-12-31' }]
  expect(sortByDueDate([undated, task, reminder])).toEqual([reminder, task, undated])
})

test('an urgent item comes first, and a time of day before the end of that day', () => {
  const [allDay, morning, urgent] = [{ due: '2026-12-31' }, { due: '2026-12-31', time: '09:00' }, { urgent: true }]
  expect(sortByDueDate([allDay, morning, urgent])).toEqual([urgent, morning, allDay])
})
