import { expect, test } from 'vitest'
import { normalizeTypedPinyin } from '#platform'
import { distinctPlaceLabels, placeLabel, shortName, toPinyin } from './names.ts'

test.each([
  ['金平苗族瑶族傣族自治县', '金平县'],
  ['红河哈尼族彝族自治州', '红河州'],
  ['西双版纳傣族自治州', '西双版纳州'],
  ['镇沅彝族哈尼族拉祜族自治县', '镇沅县'],
  ['军赛佤族拉祜族傈僳族德昂族乡', '军赛乡'],
  ['期路白苗族乡', '期路白乡'],
  ['兴蒙蒙古族乡', '兴蒙乡'],
  ['布朗山布朗族乡', '布朗山乡'],
  ['金水河村民委员会', '金水河村'],
  ['新村村民委员会', '新村'],
  ['彝人古镇社区居民委员会', '彝人古镇社区'],
  ['下关居委会', '下关社区'],
  ['伉偭社区村民委员会', '伉偭社区'],
  ['西山区', '西山区'],
  ['昆明市', '昆明市'],
])('the short name of %s is %s', (name, short) => {
  expect(shortName(name)).toBe(short)
})

test('pinyin has no tones or spaces', () => {
  expect(toPinyin('金平县')).toEqual({ pinyin: 'jinpingxian', initials: 'jpx' })
  expect(toPinyin('绿春')).toEqual({ pinyin: 'lvchun', initials: 'lc' })
  expect(toPinyin('第1党支部')).toEqual({ pinyin: 'di1dangzhibu', initials: 'd1dzb' })
})

test.each([
  ['lüchun', toPinyin('绿春').pinyin],
  ['lyuliang', toPinyin('吕梁').pinyin],
  ['lünü', toPinyin('吕女').pinyin],
  ['chenyu', toPinyin('陈玉').pinyin],
  ['ｘｉ’ａｎ', toPinyin('西安').pinyin],
  ['Müller', 'Müller'],
])('the typed text %s is searched as %s', (typed, searched) => {
  expect(normalizeTypedPinyin(typed)).toBe(searched)
})

test.each([
  ['红河哈尼族彝族自治州', 'Honghe Prefecture', 'Honghe'],
  ['金平县', 'Jinping County', 'Jinping'],
  ['红河县', 'Honghe County', 'Honghe County'],
  ['云县', 'Yunxian County', 'Yunxian'],
  ['绿春县', 'Lüchun County', 'Lüchun'],
  ['普洱市', "Pu'er City", "Pu'er"],
  ['望都县', 'Wangdu County', 'Wangdu'],
  ['洪洞县', 'Hongtong County', 'Hongtong'],
  ['内蒙古自治区', 'Inner Mongolia Autonomous Region', 'Inner Mongolia'],
  ['伊犁哈萨克自治州', 'Yili Prefecture', 'Yili'],
  ['东乡族自治县', 'Dongxiang County', 'Dongxiang'],
  ['彝人古镇社区', 'Yirenguzhen Community', 'Yirenguzhen'],
  ['中共琼海市委', 'Qionghai City Committee', 'Qionghai'],
  ['金平县金水河镇党委', 'Jinshuihe Town Committee, Jinping', 'Jinshuihe'],
  ['金水河村第二党支部', 'Jinshuihe Village Branch 2', 'Jinshuihe Branch 2'],
  ['金平县农场', 'Jinping Farm', 'Jinping Farm'],
  ['红河州 › 金平县', 'Honghe Prefecture › Jinping County', 'Honghe › Jinping'],
  ['昭通公路局党总支', 'Zhaotong Highway Bureau General Branch', 'Zhaotong Highway Bureau'],
  ['金平县民政局', 'Jinping County Civil Affairs Bureau', 'Jinping Civil Affairs Bureau'],
])('%s is %s in English, or %s for short', (name, full, short) => {
  expect(placeLabel(name)).toEqual({ zh: name, en: full })
  expect(placeLabel(name, 'short').en).toBe(short)
})

test('places that sound alike get different labels in one chart', () => {
  const labels = distinctPlaceLabels(['临夏市', '临夏县', '康乐县'])
  expect([...labels.values()].map(({ en }) => en)).toEqual(['Linxia (临夏市)', 'Linxia (临夏县)', 'Kangle'])
})

test.each(['退休教师党支部', 'Acme 党委', '党委', ''])('"%s" names no place, so it stays as it was typed', (name) => {
  expect(placeLabel(name).en).toBe(name)
})
