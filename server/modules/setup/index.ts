/** Set-up 初始化: the wizard, the display name and logo, and the go-live checklist. */
import type { Module } from '#platform'

export const setup: Module = { name: 'setup', tables: [] }
