/** SMS 短信: provider settings, test messages and the delivery log. */
import type { Module } from '#platform'

export const sms: Module = { name: 'sms', tables: [] }
