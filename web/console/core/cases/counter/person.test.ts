import { expect, test } from 'vitest'
import { parseIdCard } from './person.ts'

test.each([
  ['李阿香 530000190001020016', { name: '李阿香', identityNumber: '530000190001020016' }],
  ['53000019000102001x,阿卜杜·买买提', { name: '阿卜杜·买买提', identityNumber: '53000019000102001X' }],
  ['姓名：李阿香\t性别：女\t19000102\t公民身份号码：530000190001020016', { name: '李阿香', identityNumber: '530000190001020016' }],
  ['530000190001020016', { identityNumber: '530000190001020016' }],
  ['李阿香 6230000000001234567', undefined],
])('parses the ID card text %s', (text, card) => expect(parseIdCard(text)).toEqual(card))
