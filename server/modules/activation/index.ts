/** Activation codes 激活码: printed one-time codes for the first sign-in without SMS. */
import type { Module } from '#platform'

export const activation: Module = { name: 'activation', tables: [] }
