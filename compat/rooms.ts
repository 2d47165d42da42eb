export * from '#modules/core/rooms'
