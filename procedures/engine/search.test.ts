import { expect, test } from 'vitest'
import { buildSearchKeys, searchByKeys } from './search.ts'

test.each(['身份证丢了', '身份证丢失', '身份证 坏了', '身份证、坏了', '身份证丢了！'])('%s finds a formally worded service', (query) => {
  const descriptions = ['身份证丢失或损毁的，可申请补领。', '身份证到期的，可申请换领。']
  const found = searchByKeys(descriptions, query, (zh) => buildSearchKeys({ zh: '办证', en: '' }, { zh, en: '' }))
  expect(found).toEqual([descriptions[0]])
})

test.each(['低保', 'dibao'])('%s finds the item with this short name before one whose name starts with it', (query) => {
  const items = Object.entries({ 低保边缘家庭认定: 'dibaobianyuanjiatingrending', 最低生活保障: 'zuidishenghuobaozhang' })
  const found = searchByKeys(items, query, ([zh, spelt]) => buildSearchKeys({ zh, en: '' }, undefined, spelt))
  expect(found.map(([name]) => name)).toEqual(['最低生活保障', '低保边缘家庭认定'])
})

test.each(['五保', '特困供养'])('%s finds the item with this short name', (query) => {
  expect(searchByKeys(['特困人员救助供养'], query, (zh) => buildSearchKeys({ zh, en: '' }))).toHaveLength(1)
})
